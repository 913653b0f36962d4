# shellcheck shell=bash disable=SC2154 # the variables are set by lib.sh and build.sh
# Installs Kubernetes binaries into the cache. Sourced by dev/tools after build.sh.

readonly components=(kube-apiserver kube-controller-manager kube-scheduler kube-proxy kubelet kubectl)

# default_kubernetes: the version in dev/go.mod, with etcd, CoreDNS, Helm and the cluster tool. They share one Go
# module, so their common packages are compiled once.
default_kubernetes() {
  local name folder compiled=(./coredns ./devcluster)
  folder=$(kubernetes_folder "$KUBERNETES")
  from_conda_forge helm kubernetes-helm "$HELM" helm || compiled+=(tool)
  if download_kubernetes "$KUBERNETES" "$bin" "${components[@]}"; then
    build_in dev "" "${compiled[@]}"
    build_in dev etcd go.etcd.io/etcd/server/v3
  else
    build_in dev "" -ldflags "$(version_flags "$KUBERNETES")" ./hyperkube "${compiled[@]}"
    for name in "${components[@]}" etcd; do
      ln -sf hyperkube "$bin/$name"
    done
  fi
  mkdir -p "$folder"
  for name in "${components[@]}" etcd; do
    ln -sf "$bin/$name" "$folder/$name"
  done
}

# other_kubernetes VERSION COMPONENT...: components of any version, unless the cache has them.
other_kubernetes() {
  local folder name missing=()
  [[ $1 =~ ^1\.[0-9]+\.[0-9]+$ ]] || die "$1 is not a Kubernetes version such as $KUBERNETES"
  folder=$(kubernetes_folder "$1")
  mkdir -p "$folder"
  (
    flock 9
    for name in "${@:2}"; do
      [ -x "$folder/$name" ] || missing+=("$name")
    done
    # kube-api-test needs etcd and a kubectl of any version next to the API server.
    ln -sf "$bin/etcd" "$folder/"
    [ -x "$folder/kubectl" ] || ln -sf "$bin/kubectl" "$folder/"
    [ ${#missing[@]} -eq 0 ] || step "Installing Kubernetes $1" install_kubernetes "$1" "$folder" "${missing[@]}"
  ) 9>"$folder/.lock"
}

install_kubernetes() { download_kubernetes "$@" || compile_kubernetes "$@"; }

download_kubernetes() { # VERSION FOLDER COMPONENT...
  local name
  conda_forge "kubernetes-$1" kubernetes-{server,node,client}="$1" || return
  for name in "${@:3}"; do
    ln -sf "$cache/kubernetes-$1/bin/$name" "$2/$name"
  done
}

# The Kubernetes module refers to its libraries by paths that are not published with it, so a temporary module
# replaces each library with its published version.
compile_kubernetes() { # VERSION FOLDER COMPONENT...
  local source names=("${@:3}")
  source=$(module_folder "k8s.io/kubernetes@v$1")
  cd "$(mktemp -d -p "$work")" || return
  sed -E "s|^module .*|module build|; s|=> \./staging/src/(.*)|=> \1 v0.${1#1.}|" "$source/go.mod" >go.mod
  install -m 644 "$source/go.sum" .
  go mod edit -require "k8s.io/kubernetes@v$1"
  go build -mod=mod -v -ldflags "$(version_flags "$1")" -o built/ "${names[@]/#/k8s.io/kubernetes/cmd/}"
  mv built/* "$2"
}

version_flags() { # VERSION
  local package=k8s.io/component-base/version minor=${1#1.}
  echo "-s -X $package.gitVersion=v$1 -X $package.gitMajor=1 -X $package.gitMinor=${minor%.*}"
}

# shellcheck shell=bash disable=SC2154 # the variables are set by lib.sh
# Finds and installs the toolchains and system packages that the scripts need. Sourced by lib.sh.

toolchains=$cache/toolchains
PATH=$toolchains/go/bin:$toolchains/node/bin:$toolchains/rust/bin:$PATH:$toolchains/mvn/opt/maven/bin
PATH=$PATH:$toolchains/shellcheck/bin:/usr/sbin:/usr/local/go/bin:$HOME/.cargo/bin

# shellcheck disable=SC2034 # used by the scripts that start the development cluster
cluster_prerequisites=(root go gcc containerd runc cni iptables conntrack ip)

# describe_prerequisite NAME: sets its title, oldest usable version, Debian packages and conda-forge package.
describe_prerequisite() {
  title=$1 oldest=0 debian=$1 conda=''
  case "$1" in
    root) title='root on Linux, for the local cluster (use sudo)' debian='' ;;
    jdk) title="JDK $JDK or later (set JAVA_HOME)" debian=openjdk-$JDK-jdk-headless conda=openjdk=$JDK ;;
    mvn) title=Maven debian=maven conda=maven=3 ;;
    # From version 1.21, Go downloads the toolchain that go.mod asks for.
    go) title='Go 1.26' oldest=1.21 debian=golang-go conda=go-nocgo=1.26 ;;
    gcc) debian='gcc libc6-dev' ;;
    python) title='Python 3.11 or later, with venv' oldest=3.11 debian=python3-venv ;;
    node) title='Node.js 18 or later, with npm' oldest=18 debian='nodejs npm' conda=nodejs ;;
    rust) title='Rust 1.89 or later, with cargo' oldest=1.89 debian=cargo conda=rust ;;
    shellcheck) conda=shellcheck ;;
    cni) title='CNI plugins in /usr/lib/cni' debian=containernetworking-plugins ;;
    ip) title=iproute2 debian=iproute2 ;;
  esac
}

# version_at_least VERSION: whether the first version number on standard input is at least VERSION.
version_at_least() {
  local found
  found=$(grep -oE '[0-9]+(\.[0-9]+)+' | sed -n 1p) || return
  printf '%s\n' "$1" "$found" | sort -C -t . -k 1,1n -k 2,2n -s
}

has_prerequisite() {
  local title oldest debian conda
  describe_prerequisite "$1"
  case "$1" in
    root) [ "$(uname)" = Linux ] && [ "$(id -u)" -eq 0 ] ;;
    jdk) select_jdk ;;
    go) (cd / && go version) | version_at_least "$oldest" ;;
    gcc) gcc -E - <<<'#include <stdio.h>' ;;
    python) python3 -c 'import ensurepip, sys; print(sys.version)' | version_at_least "$oldest" ;;
    node) command -v npm && node --version | version_at_least "$oldest" ;;
    rust) cargo --version | version_at_least "$oldest" ;;
    cni) [ -x /usr/lib/cni/bridge ] ;;
    *) command -v "$1" ;;
  esac >/dev/null 2>&1
}

# select_jdk: puts the first JDK that is new enough into JAVA_HOME and PATH. Fails if there is none.
select_jdk() {
  local home version default=''
  if command -v javac >/dev/null; then
    default=$(dirname "$(dirname "$(readlink -f "$(command -v javac)")")")
  fi
  for home in "${JAVA_HOME:-}" "$default" /usr/lib/jvm/* /opt/java/* "$toolchains/jdk/lib/jvm" \
    /Library/Java/JavaVirtualMachines/*/Contents/Home \
    "${SDKMAN_DIR:-$HOME/.sdkman}"/candidates/java/* \
    "${MISE_DATA_DIR:-$HOME/.local/share/mise}"/installs/java/* \
    "${ASDF_DATA_DIR:-$HOME/.asdf}"/installs/java/*; do
    [ -x "$home/bin/javac" ] || continue
    version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$home/release")
    [ "${version:-0}" -ge "$JDK" ] || continue
    export JAVA_HOME=$home PATH=$home/bin:$PATH
    return
  done
  return 1
}

# require NAME...: installs the prerequisites that are missing. If one of them cannot be installed, it installs
# nothing and lists them all.
require() {
  local name missing=''
  for name in "$@"; do
    has_prerequisite "$name" || missing="$missing $name"
  done
  [ -n "$missing" ] || return 0
  # shellcheck disable=SC2086 # a list of words
  install_prerequisites $missing
  hash -r
  for name in $missing; do
    has_prerequisite "$name" || die "$name was installed, but an older version comes first in PATH"
  done
}

# shellcheck disable=SC2086 # lists of words
install_prerequisites() {
  local name title oldest debian conda apt=false blocked=false from_apt='' from_conda='' report=''
  if [ "$(id -u)" -eq 0 ] && command -v apt-get >/dev/null; then
    apt=true
    step "Updating the package list" apt-get update
  fi
  for name in "$@"; do
    describe_prerequisite "$name"
    report="$report"$'\n'"  - $title"
    if $apt && LC_ALL=C apt-cache policy "${debian%% *}" | grep Candidate: | version_at_least "$oldest"; then
      from_apt="$from_apt $debian"
    elif [ -n "$conda" ] && command -v micromamba >/dev/null; then
      from_conda="$from_conda $name"
    else
      blocked=true
      continue
    fi
    report="$report (this script can install it)"
  done
  ! $blocked || die "install these prerequisites and run the command again:$report"
  if [ -n "$from_apt" ]; then
    say "Installing system packages. To undo: apt-get autoremove$from_apt"
    step "Installing$from_apt" env DEBIAN_FRONTEND=noninteractive \
      apt-get -o DPkg::Lock::Timeout=600 install --yes --no-remove --no-install-recommends $from_apt
  fi
  for name in $from_conda; do
    describe_prerequisite "$name"
    step "Installing $conda into $toolchains" conda_forge "toolchains/$name" "$conda"
  done
}

# conda_forge FOLDER PACKAGE=VERSION...: installs into a folder of the cache. Fails without micromamba, or if
# conda-forge does not have the version.
conda_forge() {
  command -v micromamba >/dev/null &&
    micromamba create --yes --quiet --prefix "$cache/$1" --override-channels --channel conda-forge "${@:2}"
}

announce_changes() {
  say "This command changes the machine as follows:
  - It installs missing prerequisites, and prints the command that removes them.
  - It stores tools in $cache and fills the caches of their package managers.
    To undo: delete that folder after you remove the cluster.
  - It starts a local Kubernetes cluster, with processes, mounts, network bridges and firewall rules.
    To undo: dev/cluster down. IP forwarding and shared mount propagation stay enabled until the next reboot."
}

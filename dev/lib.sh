# shellcheck shell=bash
# Sourced by the commands of this folder.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck disable=SC2034 # used by the commands that source this file
cache=${NATS_TOKEN_DEV_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/nats-token-operator}

# required FILE MODULE: the version that a go.mod requires, without its v. Empty in the image build, which
# does not copy the test modules.
required() { sed -n "s|^[[:space:]]$2 v\([^ ]*\).*|\1|p" "$root/$1" 2>/dev/null || true; }
# What Maven's profile unchecked makes. The checks of format and code are for dev/test, and take four times as long
# as the compiler.
# shellcheck disable=SC2034
unchecked=target/unchecked/target
# shellcheck source=versions.env
source "$root/dev/versions.env"
# shellcheck source=prerequisites.sh
source "$root/dev/prerequisites.sh"

# kubernetes_folder VERSION: where dev/tools puts the binaries of that version. kube-api-test expects this layout.
kubernetes_folder() { echo "$cache/envtest/k8s/$1-linux-$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')"; }

say() { printf '%s\n' "$*" >&2; }

die() {
  say "error: $*"
  exit 1
}

# usage ARGUMENT: prints the comment at the top of the script and exits, with an error unless help was requested.
usage() {
  sed -n '1d; /^#/!q; s/^# \{0,1\}//p' "$root/dev/${0##*/}" >&2
  case "$1" in -h | --help | help) exit 0 ;; esac
  die "unknown argument: $1"
}

# need PROGRAM...: exits with a list of the programs that are missing. Unlike require, it installs nothing.
need() {
  local program missing=''
  for program in "$@"; do
    command -v "$program" >/dev/null || missing="$missing $program"
  done
  [ -z "$missing" ] || die "install these programs and run the command again:$missing"
}

# container_engine REGISTRY: Docker, or Podman if Docker is missing and the image goes to a registry.
container_engine() {
  if [ -n "$1" ] && ! command -v docker >/dev/null && command -v podman >/dev/null; then
    echo podman
  else
    echo docker
  fi
}

# go_quickly: has Go compile without tables for debuggers, with less garbage collection in the compiler,
# and with nothing inlined outside its own library: together a third less CPU time, and programs that
# are fast enough. Equal flags everywhere, so that what is compiled is shared.
go_quickly() {
  export CGO_ENABLED=0 GOGC=800
  export GOFLAGS="-trimpath -ldflags=-s '-gcflags=all=-dwarf=false -l' -gcflags=std=-dwarf=false"
}

# step TEXT COMMAND...: runs a long command quietly, showing the seconds and what it is at; on failure
# its output. Without a terminal there is a line at the begin and one every half minute.
step() {
  local text=$1 log start=$SECONDS pid next=30 now
  shift
  log=$(mktemp)
  "$@" >"$log" 2>&1 &
  pid=$!
  [ -t 2 ] || say "$text …"
  while kill -0 "$pid" 2>/dev/null; do
    now=$(tail -n 1 "$log" | tr -d '\r' | cut -c 1-50)
    if [ -t 2 ]; then
      printf '\r\033[K%s … %d s %s' "$text" $((SECONDS - start)) "$now" >&2
    elif [ $((SECONDS - start)) -ge $next ]; then
      say "$text … $((SECONDS - start)) s $now"
      next=$((next + 30))
    fi
    sleep 0.5
  done
  [ -t 2 ] && printf '\r\033[K' >&2
  if wait "$pid"; then
    say "$text: done in $((SECONDS - start)) s"
    rm -f "$log"
  else
    tail -n 40 "$log" >&2
    die "$text failed; all of its output is in $log"
  fi
}

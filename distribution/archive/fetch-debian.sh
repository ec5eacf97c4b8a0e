#!/usr/bin/env bash
# Unpacks packages of Debian 13 for the architecture MOOR_ARCH into .build/debian, and prints the path of the result. It installs
# nothing on this host, and needs no root. Delete that directory to get newer packages.
# Usage: fetch-debian.sh jdk         A JDK
#        fetch-debian.sh emulator    A program that runs its arguments under QEMU, with only the libraries that the package depends on
set -euo pipefail
export LC_ALL=C

SUITE=trixie
JDK_VERSION=25

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=distribution/archive/architecture.sh
. "$here/architecture.sh"
kind=${1:?specify jdk or emulator}
cache=$(cd "$here/../.." && pwd -P)/.build/debian
result=$cache/$kind-$cpu

fail() {
  printf "fetch-debian: Cannot get the %s for %s from Debian: %s\n" "$kind" "$cpu" "$*" >&2
  exit 1
}

# Unpacks the packages $2 of architecture $1, with their dependencies, into $work/$1.
unpack() {
  local command=(mmdebstrap --mode=chrootless)
  command -v mmdebstrap >/dev/null || fail "mmdebstrap is missing. Install it and debian-archive-keyring."
  [ "$EUID" != 0 ] || command=(unshare --mount mmdebstrap --mode=root)
  echo "fetch-debian: unpacking $2 for $1 (log: $result.log)." >&2
  apt-config dump Acquire::{http,Check-Date,Check-Valid-Until} >"$work/apt.conf"
  "${command[@]}" --variant=extract --architectures="$(debian_name_of "$1")" --aptopt="$work/apt.conf" --include="$2" \
    "$SUITE" "$work/$1" >"$result.log" 2>&1 </dev/null || fail "mmdebstrap failed. See $result.log."
}

# Debian's JDK has links into /etc, which would lead to this host's files.
make_jdk() {
  local link
  unpack "$cpu" "openjdk-$JDK_VERSION-jdk-headless"
  mv "$work/$cpu/usr/lib/jvm/java-$JDK_VERSION-openjdk-$(debian_name_of "$cpu")" "$work/result"
  find "$work/result" -type l -lname '/*' | while IFS= read -r link; do
    # The list of trusted certificates is missing, because a package script creates it. jlink takes the one in java.base.jmod.
    if [ -f "$work/$cpu$(readlink "$link")" ]; then cp --remove-destination "$work/$cpu$(readlink "$link")" "$link"; else rm "$link"; fi
  done
}

# QEMU prefers every path that exists below its option -L, so that directory has only the libraries.
make_emulator() {
  unpack "$cpu" libc6,libstdc++6,zlib1g
  unpack "$host_cpu" qemu-user
  mkdir -p "$work/result/libraries"
  mv "$work/$cpu"/usr/lib* "$work/result/libraries"
  mv "$work/$host_cpu/usr/bin/qemu-$(machine_of "$cpu")" "$work/result/qemu"
  # With its default CPU, QEMU emulates pointer authentication, which is slow.
  cat >"$work/result/run" <<SCRIPT
#!/bin/sh
exec "\${0%/*}/qemu" -cpu $([ "$cpu" = arm64 ] && echo neoverse-n1 || echo max) -L "\${0%/*}/libraries" "\$@"
SCRIPT
  chmod 755 "$work/result/run"
}

mkdir -p "$cache"
exec 9>"$result.lock"
flock 9
if [ ! -d "$result" ]; then
  work=$(mktemp -d "$result.XXXXXX")
  trap 'rm -rf --one-file-system "$work"' EXIT
  case $kind in
    jdk) make_jdk ;;
    emulator) make_emulator ;;
    *) fail "there is no such download. Specify jdk or emulator." ;;
  esac
  mv -T "$work/result" "$result"
fi
if [ "$kind" = emulator ]; then echo "$result/run"; else echo "$result"; fi

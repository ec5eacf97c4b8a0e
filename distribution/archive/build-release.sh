#!/usr/bin/env bash
# Builds the files that a release publishes. README.md lists them.
# Usage: build-release.sh DIRECTORY [OUTPUT_DIRECTORY]      The arguments are those of build-archive.sh.
# It builds for this host, and for each architecture whose MOOR_JDK_X64 or MOOR_JDK_ARM64 is a JDK's directory or "debian".
# With MOOR_DIST_ALL, it builds for both and skips nothing. sign-release.sh has the other settings.
set -euo pipefail
umask 022

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../.." && pwd -P)
built=${1:?the directory of the build is missing}
target=${2:-$here/target}
# shellcheck source=distribution/archive/architecture.sh
. "$here/architecture.sh"
# shellcheck source=distribution/archive/pack.sh
. "$here/pack.sh"
files=()

# Reports that $1 cannot be built, for the reason $2.
skip() {
  [ -n "${MOOR_DIST_ALL:-}" ] || { echo "moor: skipped $1, because $2." >&2 && return; }
  echo "build-release: Cannot build $1: $2. Fix that, or omit --all." >&2
  exit 1
}

build_for() {
  local -x MOOR_ARCH=$1 MOOR_RUNTIME_JDK=$2
  local archive=$target/moorage-$version-linux-$1.tar.gz package
  [ "$2" != debian ] || MOOR_RUNTIME_JDK=$("$here/fetch-debian.sh" jdk)
  "$here/build-archive.sh" "$built" "$target"
  files+=("$archive" "${archive%.tar.gz}.cdx.json")
  if command -v dpkg-deb >/dev/null; then
    package=$("$here/../debian/build-package.sh" "$archive")
    files+=("$package")
  else
    skip "the Debian package" "dpkg-deb is not installed"
  fi
}

"$here/sign-release.sh" --check
mkdir -p "$target"
# A failed build must not leave new files beside an old signature.
rm -f "$target"/SHA256SUMS{,.sig}
[[ $host_cpu == x64 || $host_cpu == arm64 ]] || build_for "$host_cpu" ''
for architecture in x64 arm64; do
  setting=MOOR_JDK_${architecture^^}
  if [[ -n ${!setting:-} || $architecture == "$host_cpu" ]]; then
    build_for "$architecture" "${!setting:-}"
  elif [ -n "${MOOR_DIST_ALL:-}" ]; then
    build_for "$architecture" debian
  fi
done
client=$("$here/build-client.sh" "$built" "$target")
repository=$("$here/build-maven.sh" "$built" "$target")
files+=("$client" "${client%.tar.gz}.cdx.json" "$repository")
if wheel=$("$here/build-wheel.sh" "$target"); then files+=("$wheel"); else skip "the Python wheel" "pip failed"; fi
# The directory may also hold the files of earlier builds.
"$here/sign-release.sh" "$target" "$version" "${files[@]##*/}"
printf 'moor: built %s.\n' "${files[@]}" "$target/install.sh" "$target/SHA256SUMS" >&2

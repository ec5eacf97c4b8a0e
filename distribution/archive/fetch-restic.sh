#!/usr/bin/env bash
# Installs conda-forge's restic into .build/restic, with the licenses of its code.
# Usage: fetch-restic.sh [RELEASE_DIRECTORY]      A release gets both in its libexec.
set -euo pipefail
export LC_ALL=C

VERSION=0.18.1
BUILD=ha8f183a_0
PROGRAM_SHA256=47daa03e0cca13bfe1e2fc215c394c8cb1f068a0059d90fd7098a3b7bea28e30

fail() {
  printf 'fetch-restic: Cannot get restic %s, which takes the snapshots of volumes: %s\n' "$VERSION" "$*" >&2
  exit 1
}

is_pinned() { [ -f "$1" ] && [ "$(sha256sum <"$1")" = "$PROGRAM_SHA256  -" ]; }

download() {
  local work=$directory/download licenses file
  command -v micromamba >/dev/null || fail "micromamba is missing. Install it, or set MOOR_WITHOUT_RESTIC=1."
  rm -rf "$work"
  CONDA_PKGS_DIRS=$work/packages micromamba create -y -p "$work/prefix" --override-channels -c conda-forge \
    "restic=$VERSION=$BUILD" >"$directory/log" 2>&1 </dev/null || fail "micromamba failed. See $directory/log."
  is_pinned "$work/prefix/bin/restic" || fail "the download has another checksum. Check the conda mirror."
  licenses=$(find "$work/packages" -type d -path "*/restic-$VERSION-$BUILD/info/licenses")
  [ -d "$licenses" ] || fail "the package's licenses are not in $work/packages."
  {
    printf 'restic %s\n' "$VERSION"
    find "$licenses" -type f | sort | while IFS= read -r file; do
      printf '\n--- %s\n\n' "${file#"$licenses"/}"
      cat "$file"
    done
  } >"$directory/restic-licenses.txt"
  mv "$work/prefix/bin/restic" "$directory/restic"
  rm -rf "$work"
}

if [ -n "${MOOR_WITHOUT_RESTIC:-}" ] || [ "$(uname -sm)" != "Linux x86_64" ]; then
  echo "fetch-restic: This build has no restic. For snapshots of volumes, set MOORAGE_RESTIC on masters and agents." >&2
  exit
fi

directory=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)/.build/restic
mkdir -p "$directory"
# Tests of several modules build archives at the same time.
exec 9>"$directory/lock"
flock 9
is_pinned "$directory/restic" || download
if [ $# -gt 0 ]; then
  mkdir -p "$1/libexec"
  cp "$directory/restic" "$directory/restic-licenses.txt" "$1/libexec"
fi

#!/usr/bin/env bash
# Installs restic for the architecture MOOR_ARCH into .build/restic, with the licenses of its code. For x86-64 it is conda-forge's
# build. For ARM64, Go compiles the same version.
# Usage: fetch-restic.sh [RELEASE_DIRECTORY]      A release gets both in its libexec.
set -euo pipefail
export LC_ALL=C

VERSION=0.18.1
BUILD=ha8f183a_0
PROGRAM_SHA256=47daa03e0cca13bfe1e2fc215c394c8cb1f068a0059d90fd7098a3b7bea28e30
# This covers go.sum, and so the source of every dependency.
MODULE_SUM=h1:XmTfPA6+cUP2hPKXjUhHTj0GNfoWM1G1uhf+Ssg/j1M=

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=distribution/archive/architecture.sh
. "$here/architecture.sh"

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

compile() (
  local module sources name path file
  command -v go >/dev/null || fail "Go is missing, which compiles it for ARM64. Install Go 1.23 or newer, or set MOOR_WITHOUT_RESTIC=1."
  echo "fetch-restic: compiling restic for $cpu (log: $directory/log)." >&2
  export CGO_ENABLED=0 GOOS=linux GOARCH=arm64 GOWORK=off
  cd "$directory"
  module=$(go mod download -json "github.com/restic/restic@v$VERSION" 2>&1 | tee log) || fail "Go failed. See $directory/log."
  [[ $module == *"\"$MODULE_SUM\""* ]] || fail "the download has another checksum. Check GOPROXY."
  sources=$(sed -n 's/.*"Dir": "\(.*\)",/\1/p' <<<"$module")
  cd "$sources"
  go build -trimpath -buildvcs=false -ldflags '-s -w' -tags disable_grpc_modules -o "$directory/restic" ./cmd/restic >"$directory/log" 2>&1 ||
    fail "Go failed. See $directory/log."
  {
    printf 'restic %s\n' "$VERSION"
    {
      echo "go $(go env GOROOT)"
      go list -deps -tags disable_grpc_modules -f '{{with .Module}}{{.Path}} {{.Dir}}{{end}}' ./cmd/restic
    } | sort -u | while read -r name path; do
      for file in "$path"/{LICEN[CS]E,COPYING,NOTICE}*; do
        [ -f "$file" ] || continue
        printf '\n--- %s\n\n' "$name/${file##*/}"
        cat "$file"
      done
    done
  } >"$directory/restic-licenses.txt"
  echo "$MODULE_SUM" >"$directory/pinned"
)

if [ -n "${MOOR_WITHOUT_RESTIC:-}" ] || [ "$(uname -s)" != Linux ] || [[ $cpu != x64 && $cpu != arm64 ]]; then
  echo "fetch-restic: This build has no restic. For snapshots of volumes, set MOORAGE_RESTIC on masters and agents." >&2
  exit
fi

directory=$(cd "$here/../.." && pwd -P)/.build/restic$(cache_suffix)
mkdir -p "$directory"
# Tests of several modules build archives at the same time.
exec 9>"$directory/lock"
flock 9
if [ "$cpu" = x64 ]; then
  is_pinned "$directory/restic" || download
elif [[ ! -x $directory/restic || ! -f $directory/pinned || $(<"$directory/pinned") != "$MODULE_SUM" ]]; then
  compile
fi
if [ $# -gt 0 ]; then
  mkdir -p "$1/libexec"
  cp "$directory/restic" "$directory/restic-licenses.txt" "$1/libexec"
fi

#!/usr/bin/env bash
# Installs uv for the architecture MOOR_ARCH from its wheel on PyPI into .build/uv, with its licenses and its list of components.
# Usage: fetch-uv.sh [RELEASE_DIRECTORY]      A release gets all three in its libexec.
set -euo pipefail
export LC_ALL=C

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=distribution/archive/architecture.sh
. "$here/architecture.sh"

VERSION=0.14.0
case "$(uname -s) $(machine_of "$cpu")" in
  "Linux x86_64") PLATFORM=manylinux2014_x86_64 WHEEL_SHA256=db600d1278ae358b79cad74f956e1e147a9d234303dbf67c2749bb9f0446bb66 ;;
  "Linux aarch64") PLATFORM=manylinux_2_28_aarch64 WHEEL_SHA256=48006965143d897c13ea391911db5611305bddbfb87cd3703ee5ffe72515a471 ;;
  *) PLATFORM='' ;;
esac

fail() {
  printf 'fetch-uv: Cannot get uv %s, which installs the Python packages of tasks: %s\n' "$VERSION" "$*" >&2
  exit 1
}

download() {
  local work=$directory/download python=python3 content file
  rm -rf "$work"
  mkdir "$work"
  if ! python3 -m pip --version >/dev/null 2>&1; then
    python3 -m venv "$work/venv" >"$directory/log" 2>&1 || fail "pip is missing. Install it, or set MOOR_WITHOUT_UV=1."
    python=$work/venv/bin/python
  fi
  "$python" -m pip download --no-deps --only-binary :all: --platform "$PLATFORM" --retries 1 --timeout 15 -d "$work" \
    "uv==$VERSION" >"$directory/log" 2>&1 </dev/null || fail "pip failed. See $directory/log."
  [ "$(cat "$work"/*.whl | sha256sum)" = "$WHEEL_SHA256  -" ] || fail "the download has another checksum. Check the package index."
  "$python" -m zipfile -e "$work"/*.whl "$work/wheel"
  content=$work/wheel/uv-$VERSION
  {
    printf 'uv %s\n' "$VERSION"
    for file in "$content.dist-info"/licenses/*; do
      printf '\n--- %s\n\n' "${file##*/}"
      cat "$file"
    done
  } >"$directory/uv-licenses.txt"
  mv "$content.dist-info/sboms/uv.cyclonedx.json" "$directory/uv-components.json"
  chmod 755 "$content.data/scripts/uv"
  mv "$content.data/scripts/uv" "$directory/uv"
  rm -rf "$work"
  echo "$WHEEL_SHA256" >"$directory/pinned"
}

if [ -n "${MOOR_WITHOUT_UV:-}" ] || [ -z "$PLATFORM" ]; then
  echo "fetch-uv: This build has no uv. For Python environments, set MOORAGE_UV on agents." >&2
  exit
fi

directory=$(cd "$here/../.." && pwd -P)/.build/uv$(cache_suffix)
mkdir -p "$directory"
# Tests of several modules build archives at the same time.
exec 9>"$directory/lock"
flock 9
[[ -x $directory/uv && -f $directory/pinned && $(<"$directory/pinned") == "$WHEEL_SHA256" ]] || download
if [ $# -gt 0 ]; then
  mkdir -p "$1/libexec"
  cp "$directory/uv" "$directory/uv-licenses.txt" "$directory/uv-components.json" "$1/libexec"
fi

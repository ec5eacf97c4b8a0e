#!/usr/bin/env bash
# Builds the wheel of the Python client with pip, and prints its path.
# Usage: build-wheel.sh OUTPUT_DIRECTORY
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
root=$(cd "$here/../.." && pwd -P)
target=${1:?the output directory is missing}
# shellcheck source=distribution/archive/pack.sh
. "$here/pack.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

python=python3
if ! python3 -m pip --version >/dev/null 2>&1 && python3 -m venv "$work/venv" >/dev/null 2>&1; then python=$work/venv/bin/python; fi
SOURCE_DATE_EPOCH=$(date -u -d "$date" +%s) "$python" -m pip wheel --no-deps --retries 1 --timeout 15 --wheel-dir "$work" \
  "$root/distribution/python" >"$work/log" 2>&1 </dev/null || {
  tail -n 5 "$work/log" >&2
  echo "build-wheel: Cannot build the Python wheel: pip failed. Check that it is installed and reaches a package index." >&2
  exit 1
}
wheel=$(basename "$work"/*.whl)
install -m 644 "$work/$wheel" "$target"
printf '%s\n' "$target/$wheel"

#!/usr/bin/env bash
# Builds the files that a release publishes: both archives, their SBOMs, the Debian package and SHA256SUMS.
# Usage: build-release.sh DIRECTORY [OUTPUT_DIRECTORY]      The arguments are those of build-archive.sh.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
report=$("$here/build-archive.sh" "$@")
printf '%s\n' "$report"
archive=${report##*build-archive: }
archive=${archive% has *}
target=$(dirname "$archive")
client=$("$here/build-client.sh" "$@")
files=("$archive" "${archive%.tar.gz}.cdx.json" "$client" "${client%.tar.gz}.cdx.json")

if command -v dpkg-deb >/dev/null; then
  package=$("$here/../debian/build-package.sh" "$archive")
  files+=("$package")
else
  echo "moor: skipped the Debian package, because dpkg-deb is not installed." >&2
fi
# The directory may also hold the files of earlier builds.
(cd "$target" && sha256sum "${files[@]##*/}" >SHA256SUMS)
printf 'moor: built %s.\n' "${files[@]:1}" "$target/SHA256SUMS" >&2

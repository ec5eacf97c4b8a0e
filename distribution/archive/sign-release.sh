#!/usr/bin/env bash
# Writes install.sh and SHA256SUMS for the files of a release. With the private key MOOR_SIGNING_KEY, it also writes the public key
# and the signature. MOOR_RELEASE_URL becomes the default address of install.sh.
# Usage: sign-release.sh DIRECTORY VERSION FILE...      The files are in DIRECTORY.
#        sign-release.sh --check                        Only checks the settings.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
key=${MOOR_SIGNING_KEY:-} url=${MOOR_RELEASE_URL:-} public_key=''
password=(-passin env:MOOR_SIGNING_PASSWORD)
export MOOR_SIGNING_PASSWORD=${MOOR_SIGNING_PASSWORD:-}

fail() {
  printf 'sign-release: %s\n' "$*" >&2
  exit 1
}

[[ -z $url || $url =~ ^(https?://|file:///|/)[^\'[:space:]]+$ ]] ||
  fail "Cannot use the address '$url': it must be an HTTP(S) URL or an absolute path, without spaces or quotes."
if [ -n "$key" ]; then
  # Keys such as Ed25519 cannot sign a digest.
  openssl dgst -sha256 -sign "$key" "${password[@]}" </dev/null >/dev/null 2>&1 ||
    fail "Cannot sign with '$key': OpenSSL cannot read an ECDSA or RSA private key there. If it is encrypted, set" \
      "MOOR_SIGNING_PASSWORD. To create one, run: openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out FILE"
  key=$(realpath "$key")
  public_key=$(openssl pkey -in "$key" "${password[@]}" -pubout)
fi
[ "${1:?the directory of the release is missing}" != --check ] || exit 0

cd "$1"
files=("${@:3}" install.sh)
while IFS= read -r line; do
  case $line in
    "RELEASE_URL=''") line="RELEASE_URL='$url'" ;;
    "RELEASE_VERSION=''") line="RELEASE_VERSION='$2'" ;;
    "RELEASE_KEY=''") line="RELEASE_KEY='$public_key'" ;;
  esac
  printf '%s\n' "$line"
done <"$here/install.sh" >install.sh
chmod 755 install.sh
rm -f SHA256SUMS.sig public-key.pem
if [ -n "$key" ]; then
  printf '%s\n' "$public_key" >public-key.pem
  files+=(public-key.pem)
fi
sha256sum "${files[@]}" >SHA256SUMS
if [ -n "$key" ]; then
  openssl dgst -sha256 -sign "$key" "${password[@]}" -out SHA256SUMS.sig SHA256SUMS
else
  echo "moor: the release is not signed, so install.sh rejects it. To sign it, pass --key." >&2
fi

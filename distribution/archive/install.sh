#!/bin/sh
# Installs or upgrades Moorage from a signed release. Run it with --help for the settings.
# The braces make the shell read the whole script first, so an incomplete download does nothing.
{
set -eu

# sign-release.sh fills these in.
RELEASE_URL=''
RELEASE_VERSION=''
RELEASE_KEY=''

usage() {
  cat <<'TEXT'
Usage: sh install.sh [OPTION...]
Install or upgrade Moorage, after checking the release's signature and checksums.

  --url URL        the address or local directory of the release's files; {version} in it is replaced
  --version V      accept only this version, even if the installed one is newer (default: the one at the address)
  --key FILE       the publisher's public key in PEM format (default: the key in this script)
  --method METHOD  deb, archive, or client for only the client commands
                   (default: deb as root on Debian and Ubuntu, otherwise archive)
  --prefix DIR     where an archive goes: DIR/lib/moorage and DIR/bin/moor (default: /usr/local as root, otherwise ~/.local)

The variables MOOR_INSTALL_URL, MOOR_INSTALL_VERSION, MOOR_INSTALL_KEY, MOOR_INSTALL_METHOD and MOOR_INSTALL_PREFIX set the same.
TEXT
}

say() { printf '%s\n' "$*"; }

fail() {
  printf 'Cannot install Moorage: %s\n' "$*" >&2
  exit 1
}

has() { command -v "$1" >/dev/null 2>&1; }

is_root() { [ "$(id -u)" = 0 ]; }

read_settings() {
  url=${MOOR_INSTALL_URL:-$RELEASE_URL} wanted=${MOOR_INSTALL_VERSION:-} key=${MOOR_INSTALL_KEY:-}
  method=${MOOR_INSTALL_METHOD:-} prefix=${MOOR_INSTALL_PREFIX:-}
  while [ $# -gt 0 ]; do
    option=${1%%=*}
    case $option in
      -h | --help) usage && exit ;;
      --url | --version | --key | --method | --prefix) ;;
      *) fail "'$1' is not an option. See --help." ;;
    esac
    if [ "$option" != "$1" ]; then value=${1#*=}; elif [ $# -gt 1 ]; then shift && value=$1; else value=; fi
    [ -n "$value" ] || fail "$option has no value. See --help."
    case $option in
      --url) url=$value ;;
      --version) wanted=$value ;;
      --key) key=$value ;;
      --method) method=$value ;;
      --prefix) prefix=$value ;;
    esac
    shift
  done
  wanted=${wanted#v}
  case $wanted in [!0-9]* | *[!0-9A-Za-z.-]*) fail "'$wanted' is not a version. Pass one such as 0.6.0, or omit it." ;; esac
  [ -n "$url" ] || fail "the download address is unknown. Pass --url with the address or directory of the release's files."
  case $url in *'{version}'*)
    wanted_or_own=${wanted:-$RELEASE_VERSION}
    [ -n "$wanted_or_own" ] || fail "the address '$url' needs a version. Pass --version."
    url=${url%%\{version\}*}$wanted_or_own${url#*\{version\}}
    ;;
  esac
  url=${url%/}
  [ -n "$key$RELEASE_KEY" ] || fail "this script has no public key. Pass --key with the publisher's key."
}

choose_method() {
  if [ -z "$method" ]; then
    method=archive
    if [ -z "$prefix" ] && is_root && has apt-get && [ -f /etc/debian_version ]; then
      # A host that runs from an archive keeps doing so.
      if [ -d /usr/lib/moorage/package ] || [ ! -d /usr/local/lib/moorage ]; then method=deb; fi
    fi
  fi
  case $method in
    deb)
      if ! is_root || ! has apt-get; then fail "the Debian package needs root and apt-get. Use sudo, or pass --method archive."; fi
      [ -z "$prefix" ] || fail "the Debian package has fixed paths. Omit --prefix, or pass --method archive."
      ;;
    archive | client)
      if [ -z "$prefix" ] && is_root; then prefix=/usr/local; fi
      [ -n "$prefix${HOME:-}" ] || fail "HOME is not set. Pass --prefix."
      prefix=${prefix:-$HOME/.local}
      case $prefix in /*) ;; *) prefix=$PWD/$prefix ;; esac
      prefix=${prefix%/}
      ;;
    *) fail "'$method' is not a method. Pass deb, archive or client." ;;
  esac
}

detect_platform() {
  other='For only the client commands, pass --method client.'
  [ "$(uname -s)" = Linux ] || fail "servers need Linux, but this is $(uname -s). $other"
  case $(uname -m) in
    x86_64 | amd64) cpu=x64 debian_cpu=amd64 ;;
    aarch64 | arm64) cpu=arm64 debian_cpu=arm64 ;;
    *) fail "there is no release for the CPU '$(uname -m)'. $other" ;;
  esac
  [ "$(getconf LONG_BIT 2>/dev/null || true)" != 32 ] || fail "this is a 32-bit system on a 64-bit kernel. Use a 64-bit system. $other"
  # A system with glibc may have musl too.
  case $(getconf GNU_LIBC_VERSION 2>/dev/null || ldd --version 2>&1 || true) in
    *musl*) fail "servers need glibc, but this system has musl. $other" ;;
  esac
}

# The shell opens the file, because a curl from a snap cannot write to the temporary directory.
download() {
  case $url in
    http://* | https://*)
      if has curl; then
        curl --fail --silent --show-error --location --globoff --connect-timeout 30 --speed-limit 1 --speed-time 60 "$url/$1"
      elif has wget; then
        wget -q -T 60 -O - "$url/$1"
      else
        fail "curl and wget are missing. Install one of them."
      fi
      ;;
    *) cat -- "${url#file://}/$1" ;;
  esac >"$work/$1" || fail "the download of '$url/$1' failed. Check the address, the network and the free space in '${work%/*}'."
}

verify_signature() {
  if [ -n "$key" ]; then
    cat -- "$key" >"$work/key.pem" || fail "the key '$key' is not a readable file. Correct --key."
  else
    printf '%s\n' "$RELEASE_KEY" >"$work/key.pem"
  fi
  openssl pkey -pubin -in "$work/key.pem" -noout 2>/dev/null || fail "'$key' is not a public key in PEM format. Correct --key."
  download SHA256SUMS
  download SHA256SUMS.sig
  openssl dgst -sha256 -verify "$work/key.pem" -signature "$work/SHA256SUMS.sig" "$work/SHA256SUMS" >/dev/null 2>&1 ||
    fail "the signature of '$url/SHA256SUMS' does not match the public key. Nothing was changed. Check the address and the key."
}

# Sets version, file and checksum from the signed list.
select_file() {
  version=$(sed -n 's/^[0-9a-f]*  moorage-client-\([0-9][0-9A-Za-z.-]*\)\.tar\.gz$/\1/p' "$work/SHA256SUMS")
  [ -n "$version" ] || fail "'$url/SHA256SUMS' lists no release of Moorage. Check the address."
  [ "${wanted:-$version}" = "$version" ] || fail "'$url' has version $version, not $wanted. Correct --url or --version."
  case $method in
    deb) pattern="moorage_[0-9A-Za-z.~-]*_$debian_cpu\\.deb" ;;
    archive) pattern="moorage-$version-linux-$cpu\\.tar\\.gz" ;;
    client) pattern="moorage-client-$version\\.tar\\.gz" ;;
  esac
  line=$(grep -x "[0-9a-f]*  $pattern" "$work/SHA256SUMS") ||
    fail "release $version has no $method for $(uname -m). Use another release or --method."
  checksum=${line%% *} file=${line##* }
}

download_release() {
  say "Downloading $file."
  download "$file"
  actual=$(openssl dgst -sha256 -r <"$work/$file")
  [ "${actual%% *}" = "$checksum" ] ||
    fail "'$url/$file' does not match its signed checksum. Nothing was changed. Try again, and then report it to the publisher."
}

# An old release has a valid signature too.
reject_downgrade() {
  [ -n "$wanted" ] || fail "the installed version $1 is newer than $2. To go back, pass --version $version."
}

install_package() {
  new=${file#moorage_} && new=${new%_*}
  # shellcheck disable=SC2016 # dpkg's own variables
  old=$(dpkg-query --show --showformat '${db:Status-Status} ${Version}' moorage 2>/dev/null | sed -n 's/^installed //p')
  program=/usr/bin/moor
  if [ "$old" = "$new" ]; then unchanged=yes && return; fi
  if [ -n "$old" ] && dpkg --compare-versions "$old" gt "$new"; then reject_downgrade "$old" "$new"; fi
  download_release
  # apt reads the package as its own user.
  chmod 755 "$work"
  # A new host has no package lists, and its first automatic upgrade may hold the lock. Edited settings are kept.
  apt-get -qq update || say "The package lists were not updated; continuing with the old ones."
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y --allow-downgrades -o DPkg::Lock::Timeout=600 \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$work/$file" ||
    fail "apt-get failed. Fix the error above and run this script again."
}

# Each release gets its own directory, because running tasks and keepers still load the files of the previous one.
install_archive() {
  releases=$prefix/lib/moorage/releases program=$prefix/bin/moor old=
  directory=$releases/${version}_$(printf %.12s "$checksum")
  if [ -e "$program" ] || [ -L "$program" ]; then
    link=$(readlink "$program" || true)
    case $link in
      "$directory/moor") if [ -x "$program" ]; then unchanged=yes && return; fi ;;
      # "moor setup" points the link to its own copy.
      */lib/moorage/*/*/moor) if cmp -s "$directory/sbom.cdx.json" "${link%/moor}/sbom.cdx.json"; then unchanged=yes && return; fi ;;
      *) fail "'$program' exists, and this script did not create it. Remove it, or pass another --prefix." ;;
    esac
    old=$(find "${link%/moor}/lib" -name 'moorage-api-*.jar' 2>/dev/null | sed 's/.*moorage-api-\(.*\)\.jar/\1/')
    newest=$(printf '%s\n' "$old" "$version" | sed 's/-/~/' | sort -V | tail -n 1 | sed 's/~/-/')
    [ "$newest" = "$version" ] || reject_downgrade "$old" "$version"
  fi
  if [ ! -x "$directory/moor" ]; then
    download_release
    unpack_archive
  fi
  if ! { mkdir -p "$prefix/bin" && ln -sf "$directory/moor" "$program.$$" && mv -f "$program.$$" "$program"; }; then
    fail "'$prefix/bin' is not writable. Use sudo, or pass another --prefix."
  fi
}

unpack_archive() {
  draft=$(mkdir -p "$releases" && mktemp -d "$releases/.incomplete.XXXXXX") ||
    fail "'$releases' is not writable. Use sudo, or pass another --prefix."
  tar -xzf "$work/$file" -o --strip-components 1 -C "$draft" || fail "unpacking failed. Check the free space in '$releases'."
  chmod 755 "$draft"
  if [ "$method" = archive ] && ! output=$("$draft/runtime/bin/java" -version 2>&1); then
    say "$output" >&2
    fail "the release's Java does not start on this host; its error is above. Check that glibc is new enough, that libstdc++" \
      "and zlib are installed, and that programs may run from '$prefix'."
  fi
  rm -rf "$directory"
  mv "$draft" "$directory"
}

print_next_steps() {
  if [ -n "$unchanged" ]; then say "Moorage $version is already installed as $program."; else say "Installed Moorage $version as $program."; fi
  found=$(command -v moor || true)
  if [ -z "$found" ]; then
    say "Add it to your PATH, also in your shell's profile:  export PATH=\"${program%/*}:\$PATH\""
  elif [ "$(readlink -f "$found")" != "$(readlink -f "$program")" ]; then
    say "Your PATH finds $found first. Remove that file, or put ${program%/*} before it."
  fi
  if [ "$method" = client ]; then
    say "It needs Java 21 or newer. Next, run the 'moor connect' line that your operator gave you."
  elif [ -n "$old" ] && [ "$method" = deb ] && [ -z "$unchanged" ]; then
    say "Running services were restarted, and tasks kept running. Check the cluster with: moor doctor"
  elif [ -n "$old" ] && [ -z "$unchanged" ]; then
    say "Running servers still use $old. Restart them; if 'moor setup' created them, run it again."
    say "Earlier releases stay in $releases. Delete one when no process uses it."
  else
    say "Next, run one of these:"
    say "  moor up --detach    to try Moorage on this machine"
    if is_root; then say "  moor setup          to make this host a server"; else say "  sudo '$program' setup    to make this host a server"; fi
    say "  moor connect        with the line from your operator, to use an existing cluster"
  fi
}

main() {
  umask 022
  read_settings "$@"
  choose_method
  [ "$method" = client ] || detect_platform
  has openssl || fail "openssl is missing, which checks the signature. Install it."
  draft='' unchanged=''
  work=$(mktemp -d) || fail "there is no temporary directory. Set TMPDIR."
  trap 'rm -rf "$work" ${draft:+"$draft"}' EXIT
  trap 'exit 1' HUP INT TERM
  verify_signature
  select_file
  if [ "$method" = deb ]; then install_package; else install_archive; fi
  print_next_steps
}

# In a pipe, the standard input is this script, which no program may read.
main "$@" </dev/null
}

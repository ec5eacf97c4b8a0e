# shellcheck shell=bash
# Identifies the operating system, and installs packages where that is allowed. Sets os_family, os_name and os_codename.

read_os() {
  local key value ids=
  os_family=other os_name=$OSTYPE os_codename=CODENAME
  case $OSTYPE in darwin*) os_family=macos os_name=macOS ;; esac
  [ -r /etc/os-release ] || return 0
  while IFS='=' read -r key value; do
    value=${value//\"/}
    case $key in
      PRETTY_NAME) os_name=$value ;;
      VERSION_CODENAME) os_codename=$value ;;
      ID | ID_LIKE) ids="$ids $value " ;;
    esac
  done </etc/os-release
  case $ids in
    *" debian "* | *" ubuntu "*) os_family=debian ;;
    *" fedora "* | *" rhel "*) os_family=fedora ;;
    *" arch "*) os_family=arch ;;
    *" alpine "*) os_family=alpine ;;
    *" suse "* | *" opensuse "*) os_family=suse ;;
  esac
}

is_root() { [ "$EUID" = 0 ]; }

# Prints the prefix for a suggested command that needs root.
as_root() { if is_root; then echo ""; else echo "sudo "; fi; }

is_debian_like() { [ "$os_family" = debian ] && command -v apt-get >/dev/null; }

may_install() { [ -z "${MOOR_NO_SETUP:-}" ] && is_root && is_debian_like; }

apt_lists_are_fresh=
apt_update_once() {
  if [ -z "$apt_lists_are_fresh" ]; then
    apt-get update -q >>"$root/.build/setup.log" 2>&1 || true
    apt_lists_are_fresh=yes
  fi
}

apt_has() { LC_ALL=C apt-cache policy "$1" 2>/dev/null | grep -q 'Candidate: [^(]'; }

# Installs packages. $1 describes them for the user.
apt_install() {
  local description=$1
  shift
  say "moor: $description is missing; installing $* with apt-get (log: .build/setup.log)."
  DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$@" >>"$root/.build/setup.log" 2>&1
}

read_os

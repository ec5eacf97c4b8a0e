# shellcheck shell=bash
# Selects the build and the Java to run, and runs the commands that are not servers.

. "$libexec/java.sh"
. "$libexec/jvm-flags.sh"
. "$libexec/locale.sh"
. "$libexec/cache.sh"
. "$libexec/client.sh"

# Sets java_home, java_version and app, the directory of moor.jar. In a checkout, $1 selects the build: "built" (the last
# one, if any), "latest" (rebuilt if the sources changed) or "benchmarks" (the latest, with the benchmarks).
find_app() {
  if is_archive; then
    app=$root
    need_runtime
  elif [ "$1" = built ] && is_built; then
    need_java jdk
    app=$last_build
  else
    build "$1"
    is_built
    app=$last_build
  fi
}

# Replaces this process with the command.
run_cli() {
  local command=${1:-help} flags=()
  if [ "$command ${2:-}" = "help bench" ]; then find_app benchmarks; else find_app built; fi
  if is_client_command "$@"; then try_client_cache "$@"; fi
  add_jvm_flags "$command"
  [ "$command" = proxy ] || [ "$command" = ingress ] || add_class_archive_flags
  add_final_flags
  exec "$java_home/bin/java" "${flags[@]}" -jar "$app/moor.jar" "$@"
}

# Completes the caller's array flags, and sets the JVM's locale. MOOR_JAVA_OPTS comes last, so that it overrides the launcher's flags.
add_final_flags() {
  local flag
  choose_locale_in_shell 2>/dev/null || use_utf8_locale
  flags+=("-Dmoorage.home=$app")
  for flag in ${MOOR_JAVA_OPTS:-}; do flags+=("$flag"); done
}

# Does the work of use_utf8_locale without a process. Returns 1 if a locale has another encoding, or C.UTF-8 is missing.
choose_locale_in_shell() {
  local value type=${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} usable=yes
  local values=("${LANG:-}" "${LC_CTYPE:-}" "${LC_COLLATE:-}" "${LC_MESSAGES:-}" "${LC_MONETARY:-}" "${LC_NUMERIC:-}" "${LC_TIME:-}"
    "${LC_ADDRESS:-}" "${LC_IDENTIFICATION:-}" "${LC_MEASUREMENT:-}" "${LC_NAME:-}" "${LC_PAPER:-}" "${LC_TELEPHONE:-}")
  [ -z "${LC_ALL:-}" ] || values=("$LC_ALL")
  for value in "${values[@]}"; do
    case $value in
      '' | C | POSIX) ;;
      *[uU][tT][fF]-8 | *[uU][tT][fF]8) is_utf8_locale "$value" || usable=no ;;
      *) return 1 ;;
    esac
  done
  case $type in C | POSIX) usable=no ;; esac
  [ "$usable" = no ] || return 0
  is_utf8_locale C.UTF-8 || return 1
  export MOOR_CALLER_LC_ALL="${MOOR_CALLER_LC_ALL-${LC_ALL:-}}" LC_ALL=C.UTF-8
}

# Bash keeps its previous locale if $1 is not installed, and then counts the two bytes as two characters.
is_utf8_locale() {
  local LC_ALL=C character=$'\xc3\xa9'
  LC_ALL=$1
  [ "${#character}" = 1 ]
}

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
  use_utf8_locale
  flags+=("-Dmoorage.home=$app")
  for flag in ${MOOR_JAVA_OPTS:-}; do flags+=("$flag"); done
}

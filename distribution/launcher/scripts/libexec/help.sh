# shellcheck shell=bash
# "moor help", and the usage text of the commands that the launcher implements.

# A checkout prints the CLI's own lists of commands from the sources, which needs neither Java nor a build.
print_help() {
  local texts=$root/core/cli/src/main/resources/io/moorage/cli/help
  if [ $# = 0 ] && ! is_archive; then
    cat "$texts/everyday.txt"
  elif [ "$*" = --all ] && ! is_archive; then
    cat "$texts/commands.txt"
  else
    launcher_usage "${1:-}" || run_cli help "$@"
  fi
}

# Prints the usage text of command $1. Returns 1 if the launcher does not implement it.
# shellcheck source=/dev/null # these scripts are checked where moor sources them
launcher_usage() {
  case $1 in
    test) require_checkout test && . "$scripts/test.sh" && test_usage ;;
    check) require_checkout check && . "$scripts/check.sh" && check_usage ;;
    classpath) . "$libexec/classpath.sh" && classpath_usage ;;
    build) printf '%s\n' "Usage: ./moor build" "Build if the sources changed. up, master and agent do this too; client commands do not." ;;
    dist) require_checkout dist && . "$scripts/dist.sh" && dist_usage ;;
    format) printf '%s\n' "Usage: ./moor format" "Format the sources." ;;
    cache) printf '%s\n' "Usage: moor cache [client]" "Create the start-up caches, or only that of client commands, now instead of after first use." ;;
    publish)
      printf '%s\n' "Usage: moor publish [DIRECTORY]" \
        "Copy the plugin API, sources and Javadoc to a Maven repository (default: ~/.m2/repository)."
      ;;
    *) return 1 ;;
  esac
}

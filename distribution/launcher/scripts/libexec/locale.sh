# shellcheck shell=sh
# Also part of the client archive, whose launcher runs in any POSIX shell.

# Java decodes arguments, variables and file names with the locale's character set, and has only ASCII if the locale is C or
# any part of it is not installed. This selects UTF-8 instead. The class ProcessLocale restores the caller's value.
use_utf8_locale() {
  case $(locale charmap 2>&1) in ANSI_X3.4* | *ASCII | *' '* | '') ;; *) return 0 ;; esac
  export MOOR_CALLER_LC_ALL="${MOOR_CALLER_LC_ALL-${LC_ALL:-}}"
  # Before glibc 2.35, some distributions lack C.UTF-8.
  case $(locale -a 2>/dev/null) in
    *C.[uU][tT][fF]*) export LC_ALL=C.UTF-8 ;;
    *en_US.[uU][tT][fF]*) export LC_ALL=en_US.UTF-8 ;;
    *) export LC_ALL=C.UTF-8 ;;
  esac 2>/dev/null
}

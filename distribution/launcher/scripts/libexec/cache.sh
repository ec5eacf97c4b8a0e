# shellcheck shell=bash
# What all startup caches share, and the class archive of commands that have no cache of their own.
# See "Startup caches" in docs/operate/setup.md.

# The first JDK with ahead-of-time caches. Earlier ones get class data archives.
AOT_CACHE_FROM=25

# Appends to the caller's array flags what every JVM needs that creates or uses a cache. JDK 25 and 26 would store machine
# code in it and run that without checking the CPU, which can crash a host that got the cache from another. Later JDKs
# check the CPU, and may drop the flag. IgnoreUnrecognizedVMOptions would also hide a mistake in MOOR_JAVA_OPTS.
# KeeperProcess has the same flag.
add_portable_cache_flags() {
  case $java_version in 25 | 26) flags+=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching) ;; esac
}

# Sets cache_directory. It is empty if caches are disabled or cannot be written.
find_cache_directory() {
  cache_directory=
  [ -z "${MOOR_NO_CACHE:-}" ] && [ -n "${HOME:-}" ] || return 0
  { [ -d "$HOME/.moor/cache" ] || mkdir -p "$HOME/.moor/cache" 2>/dev/null; } && [ -w "$HOME/.moor/cache" ] || return 0
  # A cache holds code, so root must not use another user's when sudo has kept HOME.
  [ -O "$HOME/.moor/cache" ] || return 0
  cache_directory=$HOME/.moor/cache
}

# Appends the flags for a class archive to the caller's array flags. The JVM writes the archive when it first exits, and
# again when the jars or the JDK change. Its warnings are disabled, because on standard output they would corrupt JSON.
add_class_archive_flags() {
  local cache_directory archive
  find_cache_directory
  [ -n "$cache_directory" ] || return 0
  # Each installation has its own archive; otherwise two checkouts would keep replacing each other's.
  archive=cli-$java_version${root//[!a-zA-Z0-9]/-}
  archive=$cache_directory/${archive:0:120}.jsa
  # A full disk leaves an empty file, which the JVM would not replace.
  [ -s "$archive" ] || [ ! -e "$archive" ] || rm -f "$archive"
  flags+=(-XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=$archive")
  flags+=(-Xlog:disable -XX:+UnlockDiagnosticVMOptions -XX:-PrintWarnings)
}

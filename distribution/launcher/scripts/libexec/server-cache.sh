# shellcheck shell=bash
# Finds and verifies the start cache of up, master and agent, and the keeper cache that is created with it.

# Sets start_cache to a file whose name depends on the jars and the JDK. It is empty if there can be no cache.
find_start_cache() {
  local cache_directory checksum
  start_cache=
  find_cache_directory
  [ -n "$cache_directory" ] || return 0
  checksum=$({ printf '%s\n' "$java_home" "$app" && cat "$java_home/release" && ls -ln "$app/moor.jar" "$app/lib"; } 2>/dev/null | cksum) ||
    return 0
  start_cache=$cache_directory/start-$java_version-${checksum%% *}
}

# Appends the flags for the start cache $1 to the caller's array flags, if the cache is intact. A damaged cache would crash
# the JVM. The JVM's own check is slower, and leaves the whole file in resident memory.
add_start_cache_flags() {
  local cache=$1 directory=${1%/*} id=${1##*/start-} option=-XX:SharedArchiveFile log_tag=cds
  [ -s "$cache" ] && [ -s "$directory/sums-$id" ] || return 0
  [ "$(start_cache_sums "$directory" "$id")" = "$(<"$directory/sums-$id")" ] || return 0
  if [ "$java_version" -ge "$AOT_CACHE_FROM" ]; then option=-XX:AOTCache log_tag=aot; fi
  add_portable_cache_flags
  # The JVM runs without a cache that it cannot use, so it need not warn about one.
  flags+=("$option=$cache" "-Xlog:$log_tag*=off")
  [ ! -s "$directory/keeper-$id" ] || flags+=("-Dmoorage.keeper.cache=$option=$directory/keeper-$id")
}

# Prints the checksums of the caches in directory $1 with the suffix $2. The keeper's may be missing.
start_cache_sums() { (cd "$1" && cksum "start-$2" "keeper-$2" 2>/dev/null) || true; }

# shellcheck shell=bash
# "moor cache": creates the two client caches, and the start and keeper caches. A command that ran without its cache calls this
# in the background. So the JVMs run at the lowest priority, and a file gets its final name only when it is complete.

. "$libexec/server-cache.sh"

# After this time, a work directory is assumed to belong to a process that was killed.
WORK_SECONDS_MAX=300

create_caches() {
  local status=0
  find_app built
  # The quick ones come first, and a failure does not prevent the next.
  case ${1:-} in
    short) create_client_cache short ;;
    client)
      "$root/moor" cache short || status=$?
      create_client_cache client
      ;;
    *)
      "$root/moor" cache client || status=$?
      create_start_cache
      ;;
  esac
  return "$status"
}

# Records common commands against a stand-in master on loopback, with and without TLS. It needs no agent, so that it works on
# every host that has clients. $1 is the cache: "client" or "short".
create_client_cache() {
  local name="the cache for client commands" java=(nice -n 19 "$java_home/bin/java")
  local client_cache client_jars client_class_path changed flags=() record create
  find_client_cache "$1"
  begin_work "$name" "$client_cache" "making-$1" || return 0
  delete_old_caches "${client_cache%/*}" "$1"
  add_client_flags ps
  choose_training_flags "$work/cache"
  if ! {
    "${java[@]}" "${flags[@]}" -cp "$app/moor.jar" io.moorage.cli.training.StandInMaster "$work/home" \
      "$java_home/bin/java" "${flags[@]}" "${record[@]}" -cp "$client_class_path" io.moorage.cli.training.TrainingRun "$1" &&
      "${java[@]}" "${flags[@]}" "${create[@]}" -cp "$client_class_path" && [ -s "$work/cache" ]
  } >"$work/log" 2>&1 </dev/null; then
    fail_training "$name" "$client_cache" "The training run" "client commands"
  fi
  # This cache has no checksum, so a power failure must not leave a part of it.
  sync "$work/cache" 2>/dev/null || true
  mv -f "$work/cache" "$client_cache"
  # Files with a time in the future would otherwise make every command discard the cache.
  if find_change_since_client_cache; then touch -r "$changed" "$client_cache"; fi
  say "moor: created $client_cache."
}

# Records a trial start of "up", on free ports and in a temporary directory, that runs one task.
create_start_cache() {
  local name="the start-up cache" java=(nice -n 19 "$java_home/bin/java")
  local start_cache directory id flags=() record create keeper_option=ArchiveClassesAtExit
  find_start_cache
  begin_work "$name" "$start_cache" making || return 0
  directory=${start_cache%/*} id=${start_cache##*/start-}
  mkdir "$work/home"
  delete_old_caches "$directory" start keeper sums
  add_jvm_flags up
  flags+=("-Dmoorage.home=$app")
  choose_training_flags "$work/start-$id"
  [ "$java_version" -lt "$AOT_CACHE_FROM" ] || keeper_option=AOTCacheOutput
  record+=("-Dmoorage.keeper.cache=-XX:$keeper_option=$work/keeper-$id" -Dmoorage.cache.training=true)
  if ! {
    HOME=$work/home "${java[@]}" "${flags[@]}" "${record[@]}" \
      -jar "$app/moor.jar" up --trial --http 127.0.0.1:0 --data "$work/data" &&
      "${java[@]}" "${flags[@]}" "${create[@]}" -jar "$app/moor.jar" && [ -s "$work/start-$id" ]
  } >"$work/log" 2>&1 </dev/null; then
    fail_training "$name" "$start_cache" "The trial start" "up, master and agent"
  fi
  start_cache_sums "$work" "$id" >"$work/sums-$id"
  rm -f "$directory/keeper-$id"
  mv -f "$work"/*-"$id" "$directory"
  say "moor: created $start_cache."
}

# Sets the caller's arrays: record for the JVM that records the classes, create for the JVM that writes them to file $1.
# Appends the flags that both need to flags.
choose_training_flags() {
  add_portable_cache_flags
  if [ "$java_version" -ge "$AOT_CACHE_FROM" ]; then
    # Method profiles would keep the compiler busy during every start.
    flags+=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining)
    record=(-XX:AOTMode=record "-XX:AOTConfiguration=$work/classes")
    create=(-XX:AOTMode=create "-XX:AOTConfiguration=$work/classes" "-XX:AOTCache=$1")
  else
    record=("-XX:DumpLoadedClassList=$work/classes")
    create=(-Xshare:dump "-XX:SharedClassListFile=$work/classes" "-XX:SharedArchiveFile=$1")
  fi
}

# Creates a work directory beside the cache, and deletes it at exit. The directory is also the lock: this returns 1 if
# another process holds it. Sets work, which is global for the exit trap.
begin_work() {
  local name=$1 cache=$2 directory_name=$3
  [ -n "$cache" ] || fail "Cannot create $name." \
    "The directory ~/.moor/cache is not writable or belongs to another user, or MOOR_NO_CACHE is set." \
    "Set HOME to a writable directory and unset MOOR_NO_CACHE."
  work=${cache%/*}/$directory_name
  if ! lock_work_directory; then
    say "moor: another process is creating $name."
    return 1
  fi
  trap delete_work_directory EXIT
  # A signal must not be recorded as a failed training.
  trap 'exit 130' HUP INT TERM
}

lock_work_directory() {
  local since
  if ! mkdir "$work" 2>/dev/null; then
    since=$(cat "$work/since" 2>/dev/null) || true
    # Its owner may be about to write the time.
    if [ -z "$since" ]; then
      date +%s 2>/dev/null >"$work/since" || true
      return 1
    fi
    [ $(($(date +%s) - since)) -gt "$WORK_SECONDS_MAX" ] || return 1
    delete_work_directory
    mkdir "$work"
  fi
  date +%s >"$work/since"
}

# Also kills the keeper of an interrupted trial start, which has its own session.
delete_work_directory() {
  local keeper=$work/data/agent/keeper pid
  if pid=$(cat "$keeper/keeper.pid" 2>/dev/null) && [ "/proc/$pid/cwd" -ef "$keeper" ]; then kill -KILL "$pid" || true; fi
  rm -rf "$work"
}

# Each build and JDK has its own caches. Keeps the newest two in directory $1 with the prefix $2, so that three remain
# with the new one. Further arguments are the prefixes of the files that belong to such a cache.
delete_old_caches() {
  local directory=$1 old prefix
  shift
  # shellcheck disable=SC2012 # these names have no spaces
  (cd "$directory" && ls -t "$1"-* 2>/dev/null | tail -n +3 | while IFS= read -r old; do
    for prefix in "$@"; do rm -f "$prefix-${old#"$1"-}"; done
  done) || true
}

fail_training() {
  local name=$1 cache=$2 run=$3 commands=$4
  tail -n 5 "$work/log" >&2
  # The empty file keeps later commands from trying again for a day.
  rm -f "$cache"
  : >"$cache"
  fail "Cannot create $name." "$run failed; its last output is above." \
    "No action is required. Without the cache, $commands start more slowly."
}

# Keeps a database's base backups and write-ahead log in its directory of the cluster's store, and restores from another's.
#
# Each initdb or restore starts a generation G, so databases that have had the same ID share no file. Times are Unix seconds.
#   wal-G-SEGMENT                     a file of the log, which is never replaced
#   data-G-START-PART                 a part of a base backup
#   index-base-END-G-START-SEGMENT    that backup is complete, and needs the log from this segment on
#   index-log-G-TIMELINE              "UNTIL COMMIT": the log has all commits before UNTIL, and the last of them is at COMMIT
# shellcheck shell=sh disable=SC1091,SC2013,SC2015,SC2016,SC2046,SC2154
cd "$MESOS_SANDBOX" && . ./member.sh || exit 126
export LC_ALL=C
self=$PWD/backup.sh state=$run/backup
[ -d "$run" ] && mkdir -p "$state" && tmp=$(mktemp -d "$state/tmp.XXXXXX") || exit 126
trap 'rm -rf "$tmp"' EXIT
generation=$(head -1 "$PGDATA/moorage-generation" 2>/dev/null)

# The file has the last error of this subcommand, for 'status'.
fail() { echo "$*" | tee "$state/error-$command" >&2; exit 1; }
utc() { date -u -d "@$1" +%FT%TZ; }
query() { PGOPTIONS='-c search_path=pg_catalog' sh member.sh sql -qAt -F ' ' "$@"; }
is_primary() { [ "$(query -c 'select pg_is_in_recovery()' 2>/dev/null)" = f ]; }

# request METHOD PATH [CURL FLAGS]: sets $code, and leaves the response in $tmp/body.
request() {
  method=$1 path=$2 && shift 2
  [ -s "$MOOR_CA_FILE" ] && set -- "$@" --cacert "$MOOR_CA_FILE"
  for master in $(cat "$state/master" 2>/dev/null) $(tr , ' ' <"$MOOR_MASTER_FILE"); do
    code=$(printf 'header = "Authorization: Bearer %s"\n' "$(cat "$MOOR_TOKEN_FILE")" |
      curl -qsS -K - --noproxy '*' --connect-timeout 2 --speed-time 20 -X "$method" -o "$tmp/body" -w '%{http_code}' "$@" \
        "$master/moorage/v1/store/checkpoints/$MOORAGE_STORE_DIRECTORY$path" 2>"$tmp/curl") || { code=599; mv "$tmp/curl" "$tmp/body"; }
    [ "$code" -lt 500 ] && echo "$master" >"$state/master" && break
  done
  [ "$code" = 200 ]
}
refused() { fail "$1: $(sed 's/.*"message" *: *"\([^"]*\)".*/\1/' "$tmp/body" | tr -d '\n' | cut -c-300)"; }
names() { grep -o '"name" *: *"[^"]*"' "$tmp/body" | cut -d'"' -f4; }
list() { request GET "?$1" || refused "Cannot list the backups"; names >"$tmp/names"; }
put() { request PUT "/$1" -T "$2" || refused "Cannot store '$1'"; }
delete() { while read -r name; do request DELETE "/$name" || return; done; }
bases() { grep "^index-base-[0-9]*-$generation-" "$tmp/names"; }

# Reads the mark of a generation's last timeline into $until and $commit. A former primary can only write an earlier timeline's.
read_mark() {
  last=$(grep "^index-log-$1-" "$tmp/names" | tail -1) until=0
  [ -z "$last" ] || { request GET "/$last?$2" || refused "Cannot read '$last'"; read -r until commit <"$tmp/body"; }
}

# A full volume would stop all members at once, so the oldest segment is then given up. A new base backup follows the gap.
is_crowded() {
  [ $(($(find "$PGDATA/pg_wal/archive_status" -name '*.ready' | wc -l) * 16)) -gt $((VOLUME_MIB / 2)) ] ||
    [ "$(df -m --output=avail "$PGDATA" | tail -1)" -lt 128 ]
}

# Standbys archive too, so the log outlives the primary's host. They leave the first attempt to the primary.
archive() {
  [ -n "$generation" ] || exit 1
  name=wal-$generation-$2 file=$PGDATA/${1#"$PGDATA"/}
  if [ -e "$PGDATA/standby.signal" ]; then
    [ -n "$(find "$file" -newermt '-2 seconds')" ] && sleep 2
    request GET "/$name?offset=999999999999" && return
  fi
  nice gzip -1 <"$file" >"$tmp/file" || fail "Cannot compress '$2'."
  request PUT "/$name?replace=false" -T "$tmp/file" && return
  [ "$code" = 409 ] && request GET "/$name" || { (refused "Cannot store '$2'"); is_crowded; exit; }
  gzip -d <"$tmp/body" | cmp -s - "$file" || fail "Cannot store '$2': the store has it with other content."
}

# Records how far the archive reaches. Recovery can only stop at a commit, so this makes one, unless the last one is its own.
mark() {
  exec 9>"$state/lock" && flock 9
  read -r next commit timeline 2>/dev/null <"$state/mark"
  now=$(query -c "select floor(extract(epoch from now())), pg_snapshot_xmax(pg_current_snapshot()),
    left(pg_walfile_name(pg_current_wal_lsn()), 8)") || exit
  if [ "$1" = always ] || [ "${now#* }" != "$next $timeline" ]; then
    # The commit waits for the synchronous standby, so it is in every later timeline.
    set -- $(query -c 'set synchronous_commit = on' -c "select extract(epoch from clock_timestamp()),
      case when pg_snapshot_xmin(pg_current_snapshot()) = pg_current_xact_id() then pg_current_xact_id()::text::bigint + 1 else 0 end,
      pg_logical_emit_message(true, 'moorage', '')" -c 'select pg_walfile_name(pg_switch_wal())')
    [ $# = 4 ] || exit 1
    now=${1%.*} commit=$1 next=$2 timeline=${4%????????????????}
    while [ -e "$PGDATA/pg_wal/archive_status/$4.ready" ]; do sleep 0.2; done
    is_primary || exit
    echo "$next $commit $timeline" >"$state/mark"
  fi
  echo "$((${now%% *} - 1)) $commit" >"$tmp/mark" && put "index-log-$generation-$timeline" "$tmp/mark"
}

base() {
  start=$(date +%s) segment=$(query -c 'select right(pg_walfile_name(pg_current_wal_lsn()), 16)') || fail "The primary does not respond."
  { "$PGBIN/pg_basebackup" -w -D - -F tar -X none -c fast --no-manifest 2>"$tmp/error" && touch "$tmp/complete"; } | nice gzip -1 |
    SHELL=/bin/sh split -b 64M -a 5 --filter='sh backup.sh part "$FILE"' - "data-$generation-$start-" || fail "$(cat "$state/error-part")"
  [ -e "$tmp/complete" ] || fail "pg_basebackup failed: $(tail -1 "$tmp/error")"
  end=$(($(query -c 'select floor(extract(epoch from now()))') + 1)) && sleep 2
  sh backup.sh mark always || fail "Cannot record the end of the base backup."
  put "index-base-$end-$generation-$start-$segment" "$tmp/complete"
}

# Keeps the newest base backup before the retention's start, and all after it. Indexes go first, so that none names missing files.
prune() {
  cutoff=$(($(date +%s) - BACKUP_KEEP))
  first=$(bases | awk -F- -v cutoff=$cutoff 'NR == 1 || $3 <= cutoff { name = $0 } END { print name }')
  for other in $(grep -o '[0-9]\{10\}x[0-9a-f]*' "$tmp/names" | sort -u); do
    [ "$other" = "$generation" ] || [ "${other%x*}" -ge $cutoff ] || { read_mark "$other"; [ "$until" -ge $cutoff ]; } ||
      for sort in index-base data wal index-log; do grep "^$sort.*-$other-" "$tmp/names"; done
  done >"$tmp/old"
  bases | awk -v first="$first" '$0 < first' >>"$tmp/old"
  bases | awk -F- -v first="$first" -v own="$generation" -v names="$tmp/names" '
    $0 == first { from = $6 "" }
    $0 >= first { kept[$5] }
    END { while ((getline <names) > 0) if ($2 == own && ($1 == "data" ? !($3 in kept) : $3 !~ /history/ && substr($3, 9, 16) < from)) print }' >>"$tmp/old"
  delete <"$tmp/old" || refused "Cannot delete old backups"
}

# The log has a gap if all members that had a segment were lost before they could archive it.
has_gap() {
  grep -x "wal-$generation-.\{24\}" "$tmp/names" | sed 's/.*\(.\{16\}\)$/\1/' | sort -u | awk -v from="$1" '$0 "" >= from ""' >"$tmp/log"
  last=$(tail -1 "$tmp/log")
  [ -z "$last" ] || [ "$(wc -l <"$tmp/log")" -le $(((0x${last%????????} - 0x${1%????????}) * 256 + 0x${last#????????} - 0x${1#????????})) ]
}

maintain() {
  wanted=$(cat "$state/wanted" 2>/dev/null)
  list && prune
  set -- $(bases | tail -1 | tr - ' ')
  if [ $# = 0 ] || [ "$wanted" != "$(cat "$state/served" 2>/dev/null)" ] || [ $(($3 + BACKUP_EVERY)) -le "$(date +%s)" ] || has_gap "$6"; then
    base
  fi
  list prefix=index-base
  bases | cut -d- -f3 | sed -n '1p;$p' | paste -sd, - >"$state/ends"
}

loop() {
  while sleep 50; do is_primary && sh backup.sh mark; done &
  while sleep 2; do
    wanted=$(cat "$state/wanted" 2>/dev/null)
    if [ -e "$PGDATA/standby.signal" ] || [ ! -e "$PGDATA/moorage-generation" ]; then
      due=0
    elif { [ "$(date +%s)" -ge "${due:-0}" ] || [ "$wanted" != "$served" ]; } && is_primary; then
      sh backup.sh maintain && due=$(($(date +%s) + 600)) || due=$(($(date +%s) + 60))
      served=$wanted && echo "$served" >"$state/served"
    fi
  done
}

# An argument requests a base backup, and is reported as 'served' after the attempt.
status() {
  [ -z "$1" ] || echo "$1" >"$state/wanted"
  text() { tr -d '\000-\037\177-\377"\134' <"$state/$1"; }
  oldest=$(find "$PGDATA/pg_wal/archive_status" -name '*.ready' -printf '%Ts\n' 2>/dev/null | sort -n | head -1) now=$(date +%s)
  printf '{"waitedSeconds": %d, "ends": [%s], "served": "%s", "error": "%s", "archiveError": "%s", "restoreError": "%s", "unrestored": %s}' \
    $((now - ${oldest:-$now})) "$(text ends)" "$(text served)" "$(text error-maintain)" "$(text error-archive)" "$(text error-bootstrap)" \
    "$([ -z "$RESTORE_FROM" ] || grep -qxF "$RESTORE_FROM $RESTORE_TIME" "$PGDATA/moorage-generation" && echo false || echo true)"
} 2>/dev/null

# Succeeds if a first member must start from a copy. Only an environment can have a source without the field 'restore'.
has_source() {
  [ -z "$RESTORE_FROM" ] || return 0
  [ -n "$RESTORE_SHARED" ] || return 1
  until request GET '?source=true&prefix=index-base' || [ "$code" = 410 ]; do sleep 2; done
  [ "$code" = 200 ] && [ -n "$(names)" ]
}

# PostgreSQL takes exit codes up to 125 for the end of the log, so any other failure must have a higher one.
fetch() {
  for _ in $(seq 60); do
    request GET "/$1?source=true" && gzip -d <"$tmp/body" >"$2" && return
    [ "$code" = 404 ] && exit 1
    sleep 2
  done
  exit 126
}

bootstrap() {
  while :; do
    request GET '?source=true&prefix=index-' || [ "$code" = 410 ] || refused "Cannot restore"
    grep -qF "\"$RESTORE_FROM\"" "$tmp/body" || [ -z "$RESTORE_FROM" ] || : >"$tmp/body"
    names >"$tmp/names"
    oldest=$(grep -m1 ^index-base "$tmp/names" | cut -d- -f3)
    [ -n "$oldest" ] || fail "Cannot restore from '$RESTORE_FROM': this role has no such backups. 'moor store' lists them."
    set -- "$1" $(awk -F- -v at="${RESTORE_TIME:-9999999999}" '$2 == "base" && (!n++ || $3 <= at) { line = $3 " " $4 " " $5 } END { print line }' "$tmp/names")
    read_mark "$3" source=true
    [ -z "$RESTORE_TIME" ] || { [ "$RESTORE_TIME" -ge "$2" ] && [ "$RESTORE_TIME" -le "$until" ]; } && break
    # The source marks its log about once a minute.
    [ "$RESTORE_TIME" -ge "$2" ] && [ $((($(date +%s) - RESTORE_TIME) / 120)) = 0 ] ||
      fail "Cannot restore to $(utc "$RESTORE_TIME"): the backups reach from $(utc "$oldest") to $(utc "$until"). Choose such a time, or none for the latest state."
    sleep 2
  done
  data=$1.restoring target='' check="pg_last_xact_replay_timestamp() >= to_timestamp($commit) - interval '1 ms'"
  [ -z "$RESTORE_TIME" ] || target=$(date -u -d "@$([ "$RESTORE_TIME" -le "${commit%.*}" ] && echo "$RESTORE_TIME" || echo "$commit")" '+%F %T.%6N+00') check=true
  list "source=true&prefix=data-$3-$4-"
  rm -rf "$data" && mkdir -m 700 "$data"
  while read -r name; do request GET "/$name?source=true" && cat "$tmp/body" || exit; done <"$tmp/names" |
    tar -xzf - -C "$data" || fail "Cannot unpack the base backup of $(utc "$2")."
  rm -f "$data/moorage-generation" "$data/standby.signal" "$data"/patroni.* && touch "$data/recovery.signal" "$tmp/empty.conf"
  # Single-user mode accepts no connection with the source's passwords, and exits when recovery has ended.
  echo "select 1 / ($check)::int" | "$PGBIN/postgres" --single -D "$data" -c config_file="$tmp/empty.conf" -c exit_on_error=on \
    -c archive_mode=off -c hot_standby=off -c max_prepared_transactions=1000 -c restore_command="sh '$self' fetch wal-$3-%f '$data'/%p" \
    -c recovery_target_time="$target" -c recovery_target_inclusive=off -c recovery_target_action=promote template1 >/dev/null ||
    fail "Cannot replay the log, which may have a gap. See 'moor logs', and choose another time."
  rm -rf "$data/backup_label.old" && mv -T "$data" "$1"
}

command=$1 && shift
case $command in
  init) printf '%s\n' "$(date +%s)x$(openssl rand -hex 4)" "$RESTORE_FROM $RESTORE_TIME" >"$PGDATA/moorage-generation" &&
    sync "$PGDATA/moorage-generation" "$PGDATA" ;;
  part) cat >"$tmp/part" && put "$1" "$tmp/part" ;;
  source) has_source ;;
  archive | bootstrap | fetch | loop | maintain | mark | status) "$command" "$@" ;;
  *) false ;;
esac && rm -f "$state/error-$command"

# Usage: logins.sh create|rotate|finish|disconnect LABEL
# Sets a password of the applications, and prints its user and label. The users app_0 and app_1 take turns.
# The role app has no password, and logs in only on a member.
# The comment on their role records the turn, so that it stays with the data.
set -eu
verb=$1 label=$2
set -- lib
# shellcheck source=/dev/null
. ./member.sh
query() { PGOPTIONS='-c search_path=pg_catalog' timeout 10 sh member.sh sql -qAt -v ON_ERROR_STOP=1 "$@"; }
fail() { echo "$1" >&2; exit 1; }
is_used() { [ "$(query -c "select count(*) from pg_stat_activity, pg_roles where usename = 'app_$1' and rolname = usename and rolcanlogin")" != 0 ]; }

[ "$(query -c "select current_setting('synchronous_standby_names') = '' or exists (
  select from pg_stat_replication where sync_state in ('sync', 'quorum'))")" = t ] || fail "No replica is in sync. Retry later."
query <<'END'
select 'create role app login; create role app_0 in role app; create role app_1 in role app;
  alter role app_0 set role app; alter role app_1 set role app' where to_regrole('app') is null \gexec
select 'create database app owner app' where not exists (select from pg_database where datname = 'app') \gexec
END
read -r turn current owner <<END
$(query -c "select shobj_description('app'::regrole, 'pg_authid')")
END
seed=$(derive logins | cut -c 1-16)
if [ "$owner" != "$seed" ]; then
  turn=1 current=$label verb=finish # A new database, or a copy with the passwords of its source.
elif [ "$verb" = rotate ] && [ "$current" != "$label" ]; then
  turn=$((1 - turn)) current=$label
  ! is_used $turn || fail "Connections still use the password before the current one. Restart their programs first."
elif [ "$verb" = finish ]; then
  ! is_used $((1 - turn)) || fail "Connections still use the previous password. Restart their programs first, or end them with --disconnect."
fi
query -1 <<END
set log_statement = none; set log_min_error_statement = panic; set log_min_duration_statement = -1;
alter role app_$turn login password '$(derive "$current")';
comment on role app is '$turn $current $seed';
$([ "$verb" = create ] || [ "$verb" = rotate ] || echo "alter role app_$((1 - turn)) nologin password null;")
END
[ "$verb" != disconnect ] || query -c "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'app_$((1 - turn))'" >/dev/null
echo "app_$turn $current"

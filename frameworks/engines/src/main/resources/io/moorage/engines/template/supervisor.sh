#!/bin/sh
# The first process of every engine task. It runs the component's hooks, which are files in .engine.
# It reports through .engine/status, which the task's check reads, and its exit code. Supervisor.java decodes both.
# shellcheck disable=SC2153 # The scheduler sets the ENGINE_ variables.

report() { echo "$1" >.engine/status.new && mv .engine/status.new .engine/status; }

fail() {
  echo "$2" >&2
  exit "$1"
}

# Sets JAVA_HOME to the first of the arguments that has a supported version.
select_java() {
  found=
  for home; do
    [ -x "$home/bin/java" ] || continue
    version=$(sed -n 's/^JAVA_VERSION="\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' "$home/release" 2>/dev/null)
    case " $ENGINE_JAVA " in *" $version "*) export JAVA_HOME="$home" PATH="$home/bin:$PATH" && return ;; esac
    found="$found $home (Java ${version:-unknown})"
  done
  fail 70 "Supported Java versions: $ENGINE_JAVA. Found:${found:- none}."
}

# The home of a team's process task is its sandbox, which the next task does not have.
has_temporary_home() { [ -z "$MESOS_CONTAINER_NAME" ] && [ "$(cd "$user_home" && pwd -P)" = "$(pwd -P)" ]; }

make_private() {
  mkdir -m 700 "$1" 2>/dev/null
  [ "$(stat -c %u:%a "$1")" = "$(id -u):700" ]
}

# Installs the engine once per user and host. HOME is the user's, so that pip and Maven find their settings.
install_engine() {
  user_home=$(getent passwd "$(id -u)" | cut -d: -f6)
  cache=/var/tmp/moorage-engines-$(id -u)
  if [ -n "$ENGINE_CACHE" ]; then
    cache=$ENGINE_CACHE
  elif [ -w "$user_home" ] && ! { has_temporary_home && make_private "$cache"; }; then
    cache=$user_home/.cache/moorage/engines
  else
    make_private "$cache" || fail 71 "'$cache' is not private to this user. Set ENGINE_CACHE."
  fi
  export ENGINE_HOME="$cache/$ENGINE_NAME-$ENGINE_VERSION"
  # An agent that is short of disk space spares an installation with a recent marker.
  touch -c "$ENGINE_HOME/.installed" 2>/dev/null
  [ ! -e "$ENGINE_HOME/.installed" ] || return 0
  mkdir -p "$cache" || exit 71
  (
    set -e
    flock 9
    [ ! -e "$ENGINE_HOME/.installed" ] || exit 0
    rm -rf "$ENGINE_HOME"
    mkdir -p "$ENGINE_HOME/.tmp"
    HOME=${user_home:-$PWD} TMPDIR=$ENGINE_HOME/.tmp timeout 3600 sh -e .engine/install >&2
    rm -rf "$ENGINE_HOME/.tmp"
    touch "$ENGINE_HOME/.installed"
  ) 9>"$ENGINE_HOME.lock" &
  while kill -0 $! 2>/dev/null; do
    size=$(du -sm "$ENGINE_HOME" 2>/dev/null | cut -f1)
    report $((150 + (${size:-0} > 1050 ? 105 : ${size:-0} / 10)))
    sleep 1
  done
  wait $! || exit 71
  report 1
}

# Stores demand $2 for component $1, for the check to send. ENGINE_DEMANDS lists each component as NAME:FIRST_CODE:MAX.
report_demand() {
  case $2 in '' | *[!0-9]* | 0?*) return 1 ;; esac
  for entry in $ENGINE_DEMANDS; do
    [ "${entry%%:*}" = "$1" ] || continue
    first=${entry#*:} max=${entry##*:}
    [ ${#2} -gt 3 ] || [ "$2" -gt "$max" ] || max=$2
    echo $((10 + ${first%:*} + max)) >.engine/demand.new && mv .engine/demand.new ".engine/demand-$1"
    return
  done
  return 1
}

# Waits for readiness and then runs the monitor. Returns the task's exit code.
watch_engine() {
  if [ -e .engine/ready ]; then
    timeout "$ENGINE_READY_SECONDS" sh -c 'until sh -e .engine/ready >.engine/ready.log 2>&1; do sleep 0.5; done' ||
      { cat .engine/ready.log >&2 && return 73; }
  fi
  report 0
  [ -e .engine/monitor ] || exit
  { sh -e .engine/monitor && touch .engine/retired; } | while read -r word count; do
    [ "$word" != demand ] || [ -z "$ENGINE_DEMANDS" ] || {
      report_demand "${count% *}" "${count#* }" || echo "$word $count"
      continue
    }
    case $word:$count:$ELASTIC in
      demand:[0-9]:* | demand:[1-9][0-9]:*) report $((10 + count)) ;;
      demand:[1-9][0-9][0-9]*) report 110 ;;
      busy::true) report 0 ;;
      idle::true) report 2 ;;
      pinned::true) report 3 ;;
      retire::true) report 4 ;;
      *) echo "$word $count" ;;
    esac
  done
  [ -e .engine/retired ] || return 74
}

# shellcheck disable=SC2317 # Called by a trap.
stop_engine() {
  trap '' TERM USR1
  if [ -e .engine/stop ]; then
    if [ -n "$stop_signal" ]; then
      # The agent's warning of SIGKILL ends the wait for the hook.
      trap : USR2
      [ "$(cat .engine/status)" = 1 ] || { sh -e .engine/stop & wait $!; }
    else
      [ "$(cat .engine/status)" = 1 ] || sh -e .engine/stop
    fi
    kill "-${stop_signal:-HUP}" "$engine" 2>/dev/null
    (sleep 10 && kill -KILL "$engine") &
    wait "$engine"
    # The remaining processes have not seen SIGTERM either, and would use up the grace period.
    [ -z "$stop_signal" ] || kill -KILL "-$engine" 2>/dev/null
    kill -KILL 0
    exit 0
  fi
  kill "$engine" 2>/dev/null
  wait "$engine"
  exit 0
}

# Succeeds if the hook 'authenticates' must decide. An agent without the firewall plugin confirms no protection.
exposed() {
  [ "$ENGINE_CLOSED" = true ] && [ "$ENGINE_AUTHENTICATES" != true ] && [ "$MOORAGE_PORTS_PROTECTED" != true ] &&
    [ "$IP" != 127.0.0.1 ]
}

report 1
[ "$ENGINE_CLOSED" = true ] || [ "$MOORAGE_PROTECT_PORTS" != true ] || [ "$MOORAGE_PORTS_PROTECTED" = true ] ||
  fail 75 "The ports are not protected."
! exposed || [ -e .engine/authenticates ] || fail 76 "The ports would be open to the network."
if [ -n "$ENGINE_JAVA" ] && [ -n "$ENGINE_JAVA_HOME" ]; then
  select_java "$ENGINE_JAVA_HOME"
elif [ -n "$ENGINE_JAVA" ]; then
  on_path=$(readlink -f "$(command -v java)")
  # JAVA_HOME comes last: by default it is the agent's runtime, which may lack modules.
  select_java "${on_path%/bin/java}" /usr/lib/jvm/* "$JAVA_HOME"
fi
if [ -n "$ENGINE_HOME" ]; then
  ENGINE_HOME=$(cd "$ENGINE_HOME" && pwd) || exit 72
elif [ -n "$ENGINE_VERSION" ]; then
  install_engine
fi
# For scripts that are started by 'moor exec'.
[ -z "$ENGINE_HOME" ] || ln -s "$ENGINE_HOME" .engine/home
[ -z "$ENGINE_JAVA" ] || ln -s "$JAVA_HOME" .engine/java
export HOME="$PWD"
[ -z "$ENGINE_UPDATES" ] || ENGINE_UPDATES=$PWD/$ENGINE_UPDATES
# A socket's path is limited to 108 bytes. This one leads into the sandbox for as long as the task runs.
mkdir -m 700 .engine/sockets
export SOCKET_DIR="${SOCKET_DIR:-/proc/$$/cwd/.engine/sockets}"

number=0
while [ -e ".engine/require-$number" ]; do
  sh -e ".engine/require-$number" >/dev/null || exit $((80 + number))
  number=$((number + 1))
done
! exposed || sh -e .engine/authenticates || fail 76 "The ports would be open to the network."

# A cluster's minimum is launched together, so the components in 'after' may not be ready yet.
[ "$ENGINE_WAITS" != true ] || until grep -qsx ENGINE_MAY_START=true "$ENGINE_UPDATES"; do sleep 0.2; done

trap stop_engine TERM
trap 'exit "$(cat .engine/exit)"' USR1
stop_signal=
[ ! -e .engine/stop ] || [ "$MOORAGE_SIGTERM" != session ] || stop_signal=TERM
(
  # The engine must outlive the stop hook. So it leaves the session that gets SIGTERM, or else ignores the signal.
  [ -z "$stop_signal" ] || exec $(command -v setsid) sh -e .engine/command
  [ ! -e .engine/stop ] || trap '' TERM
  exec sh -e .engine/command
) &
engine=$!
(
  watch_engine
  echo $? >.engine/exit
  # If SIGTERM ended the hook, let it reach the supervisor first.
  sleep 0.5
  kill -USR1 $$
) &
wait "$engine"
code=$?
[ ! -e .engine/retired ] || exit 0
fail 1 "The $COMPONENT process exited with code $code."

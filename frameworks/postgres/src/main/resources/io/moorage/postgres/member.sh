# The commands of a member. Another script can source this file for 'derive' and the variables PGBIN, PGDATA and PGHOST.
# shellcheck shell=sh disable=SC1091
run=$MESOS_SANDBOX/run
[ ! -f "$run/env" ] || . "$run/env"

# Prints the HMAC-SHA256 of a label. The seed stays out of the process list.
derive() {
  python3 -c 'import hmac, sys; print(hmac.new(open(sys.argv[1], "rb").read().strip(), sys.argv[2].encode(), "sha256").hexdigest())' \
    "$MESOS_SANDBOX/seed" "$1"
}

case ${0##*/}:${1:-} in
  member.sh:sql) shift; exec "$PGBIN/psql" -X "$@" ;;
  member.sh:report) exec cat "$MESOS_SANDBOX/report.json" ;;
  member.sh:order) printf %s "$2" >"$run/order.new" && mv "$run/order.new" "$run/order" ;;
  member.sh:run)
    until command -v python3 >/dev/null; do
      echo '{"missing": "python3"}' >report.json
      sleep 2
    done
    exec python3 member.py ;;
esac

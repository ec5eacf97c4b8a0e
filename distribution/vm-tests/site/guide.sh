# shellcheck shell=bash
# Follows the page "A site on three hosts" of any release, which the caller saves as $site/guide.md, and keeps the site under load.
# shellcheck disable=SC2154

# Prints the guide's block of commands with this number, from 1.
block() { awk -v wanted="$1" '/^```/ { inside = $0 == "```sh" && ++count == wanted; next } inside' "$site/guide.md"; }

# A file's name ends the line before its block.
save_files() {
  mkdir -p "$site/laptop/shop/db"
  awk -F '`' -v directory="$site/laptop/shop" '/^```/ { file = $0 ~ /^```(dockerfile|yaml)/ ? name : ""; next }
    file { print >(directory "/" file) } /`:$/ { name = $(NF - 1) }' "$site/guide.md"
}

join() {
  local tokens
  mapfile -t tokens < <(sed -n 's/.*moor setup master.* --join //p' "$site/setup.out")
  # An earlier release printed one token for all masters.
  on "$1" "$(block 2 | sed "s/TOKEN/${tokens[${1#host} - 2]:-${tokens[0]}}/")"
}

set_up_hosts() {
  on host1 "$(block 1 | sed 's,letsencrypt.org/directory,letsencrypt.org:14000/dir,')" | tee "$site/setup.out"
  each join host2 host3
  laptop "$(grep -o 'moor connect .*' "$site/setup.out" | tail -n 1)"
}

run_the_site() {
  save_files
  laptop "$(block 3)" | tee "$site/site.out"
  expect 'the site' "$(tail -n 1 "$site/site.out")" 'Welcome to the shop'
}

# Starts a service that writes to the database. The arguments are its name, and the rest of its definition.
start_orders() {
  laptop "moor run - <<'END'
moorage: 1
kind: service
id: shop/$1
command: python3 \$MESOS_SANDBOX/orders.py
port: 80
routes: [shop.example.org/$1]
$2
files:
  orders.py: |
$(sed 's/^/    /' "$tests/site/orders.py")
END"
}

# One client reads the page and another writes a new number, each about once in a second of the guests. The logs have a request's
# time, number and status. Like a browser, curl tries the next address if a host does not accept the connection.
start_load() {
  # shellcheck disable=SC2016 # the inner shell expands it
  local loop='for ((n = 1; n < 10000; n++)); do
    status=$(curl -s -o /dev/null -w "%{http_code}" --connect-timeout $((3 * SLOWDOWN)) -m $((15 * SLOWDOWN)) -X "$0" "https://shop.example.org${1//N/$n}")
    echo "$EPOCHSECONDS $n $status"
    sleep $((SLOWDOWN / 2))
  done'
  serve reads "HOME=$site/laptop" "SLOWDOWN=$SLOWDOWN" bash -c "$loop" GET /
  serve writes "HOME=$site/laptop" "SLOWDOWN=$SLOWDOWN" bash -c "$loop" POST /orders/N
}

has_all_hosts() { [ "$(on host1 'moor doctor' | grep -cE '^ok +(masters +all 3 responding|agents +[34] agents connected)')" = 2 ]; }

has_all_instances() {
  local services name
  services=$(laptop 'moor ps')
  for name; do grep -qE "^/shop/$name +running +([0-9])/\1 " <<<"$services" || return; done
}

# Holds if the last requests of each log all succeeded, and did so after the given time.
serves_since() {
  local log
  for log in reads writes; do
    [ "$(tail -n 5 "$site/$log.log" | awk -v since="$1" '$1 > since && $3 == 200' | wc -l)" = 5 ] || return
  done
}

await_service() { await serves_since "$EPOCHSECONDS"; }

# Runs a fault, and waits until the caller's "is_whole" holds. No acknowledged write may be missing from the caller's "query".
# The result's times are those of the guests.
survive() {
  local began=$EPOCHSECONDS acknowledged rows log
  "$@"
  await_service
  await is_whole
  acknowledged=$(awk '$3 == 200 { print $2 }' "$site/writes.log")
  rows=$(query 'table writes')
  expect 'the lost writes' "$(grep -vxFf <(echo "$rows") <<<"$acknowledged" | xargs)" ''
  {
    printf '%s: whole after %d s with all %d commits' "$*" $(((EPOCHSECONDS - began) / SLOWDOWN)) "$(wc -l <<<"$acknowledged")"
    for log in reads writes; do
      awk -v since="$began" -v name=$log -v slowdown="$SLOWDOWN" 'BEGIN { last = since }
        $1 >= since { all++; if ($3 != 200) failed++; else { if ($1 - last > gap) gap = $1 - last; last = $1 } }
        END { printf "; %d of %d %s failed, longest gap %d s", failed, all, name, gap / slowdown }' "$site/$log.log"
    done
    echo
  } | tee -a "$site/results"
}

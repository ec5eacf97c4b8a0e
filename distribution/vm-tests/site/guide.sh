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

# Starts a service that writes to the database. The argument has its definition's image and variables.
start_orders() {
  laptop "moor run - <<'END'
moorage: 1
kind: service
id: shop/orders
command: python3 orders.py
port: 80
routes: [shop.example.org/orders]
instances: 2
$1
files:
  orders.py: |
$(sed 's/^/    /' "$tests/site/orders.py")
END"
}

# Each second, one client reads the page and another writes a new number. The logs have a request's time, number and status.
# Like a browser, curl tries the next address if a host does not accept the connection.
start_load() {
  # shellcheck disable=SC2016 # the inner shell expands it
  local loop='for ((n = 1; n < 10000; n++)); do
    echo "$EPOCHSECONDS $n $(curl -s -o /dev/null -w "%{http_code}" --connect-timeout 6 -m 30 -X "$0" "https://shop.example.org${1//N/$n}")"
    sleep 1
  done'
  serve reads "HOME=$site/laptop" bash -c "$loop" GET /
  serve writes "HOME=$site/laptop" bash -c "$loop" POST /orders/N
}

succeeds() { [ "$(tail -n 5 "$site/$1.log" | awk -v since=$((EPOCHSECONDS - 30)) '$1 > since && $3 == 200' | wc -l)" = 5 ]; }

# Runs a fault, and waits until the caller's "is_whole" holds. No acknowledged write may be missing from the caller's "query".
survive() {
  local began=$EPOCHSECONDS acknowledged rows log
  "$@"
  await is_whole
  await succeeds reads
  await succeeds writes
  acknowledged=$(awk '$3 == 200 { print $2 }' "$site/writes.log")
  rows=$(query 'table writes')
  expect 'the lost writes' "$(grep -vxFf <(echo "$rows") <<<"$acknowledged" | xargs)" ''
  {
    printf '%s: whole after %d s' "$*" $((EPOCHSECONDS - began))
    for log in reads writes; do
      awk -v since="$began" -v name=$log '$1 >= since { all++; if ($3 != 200) failed++; else { if ($1 - last > gap) gap = $1 - last; last = $1 } }
        BEGIN { last = since } END { printf "; %d of %d %s failed, longest gap %d s", failed, all, name, gap }' "$site/$log.log"
    done
    echo
  } | tee -a "$site/results"
}

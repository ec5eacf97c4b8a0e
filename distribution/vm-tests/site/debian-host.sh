# shellcheck shell=bash
# Adds host4, which has Debian's own kernel, to the running site as an agent.
# shellcheck disable=SC2154

join_debian_host() {
  on host4 "$(on host1 'moor setup --invite agent' | grep -o 'moor setup agent --join .*')"
}

# Runs a team's container on host4, which connects to the database by name for each request.
run_on_debian_host() {
  start_orders debian "build: db
env: {DATABASE_URL: {secret: postgres/shop/db/url}}
constraints: [[hostname, IS, host4]]"
}

writes_through_debian_host() { laptop 'curl --fail --silent --max-time 60 -X POST https://shop.example.org/debian/0'; }

# Docker publishes the port, and only Moorage's firewall can keep a stranger from it.
check_debian_host() {
  local port status=0
  await writes_through_debian_host
  # shellcheck disable=SC2016 # the guest expands these
  expect 'the profile' "$(on host4 'docker exec $(docker ps -lq) cat /proc/1/attr/current')" 'docker-default \(enforce\)'
  # shellcheck disable=SC2016
  port=$(on host4 'docker port $(docker ps -lq) 80')
  outside curl --silent --connect-timeout $((3 * SLOWDOWN)) "$port" || status=$?
  expect "curl's exit code for $port" "$status" 28
  expect "AppArmor's denials" "$(on host4 'dmesg | grep DENIED || true')" ''
}

add_debian_host() {
  start_guest host4
  install host4
  join_debian_host
  run_on_debian_host
  check_debian_host
}

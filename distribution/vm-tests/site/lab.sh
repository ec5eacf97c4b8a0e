# shellcheck shell=bash
# A private network with guests, a file server, a laptop, and stand-ins for DNS, the certificate authority and Docker Hub.
# The caller sets "site" to the directory for their state, and "tests" to that of this module.
# shellcheck disable=SC2154

NAMESPACE=moorage-$(basename "$site")
OUTSIDE=10.77.0.1
HOSTS=(host1 host2 host3)
declare -A ADDRESS=([files]=10.77.0.10 [host1]=10.77.0.11 [host2]=10.77.0.12 [host3]=10.77.0.13 [host4]=10.77.0.14)
# A second of the guests lasts this many real ones. At full speed, the servers' timers alone would fill two cores.
SLOWDOWN=4
# The guests share two cores: create no start-up cache, and skip bytecode verification and the optimizing compiler.
JVM_SETTINGS='[Manager]
DefaultEnvironment=MOOR_NO_CACHE=1 "MOOR_JAVA_OPTS=-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:TieredStopAtLevel=1"'

outside() { nsenter "--net=/run/netns/$NAMESPACE" "$@"; }

# Only host4 has Debian's own kernel, which needs an emulated CPU unless MOORAGE_VM_ACCELERATOR names another.
vm() {
  local accelerator=
  [ "$1" != host4 ] || accelerator=${MOORAGE_VM_ACCELERATOR:-tcg}
  outside env "MOORAGE_VM_TAP=$1" "MOORAGE_VM_ACCELERATOR=$accelerator" "MOORAGE_VM_PRELOAD=$site/slow-clock.so" \
    "$tests/vm" "$site/$1" "${@:2}"
}

on() { vm "$1" run "$2"; }

# The laptop's clock is not slow, so it must wait longer for a workload.
laptop() {
  outside env --chdir "$site/laptop/shop" "HOME=$site/laptop" "PATH=$site/laptop/moorage:$PATH" \
    bash -ec "${1//moor run /moor run --timeout $((120 * SLOWDOWN)) }"
}

# Runs a function for each of the further arguments at once.
each() {
  local name pid pids=()
  for name in "${@:2}"; do
    "$1" "$name" &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid"; done
}

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

expect() { [[ $2 =~ ^($3)$ ]] || fail "$1 is '$2'; expected '$3'"; }

await() {
  local deadline=$((SECONDS + 300 * SLOWDOWN))
  until "$@" &>"$site/await.log"; do
    [ "$SECONDS" -lt "$deadline" ] || fail "timed out: $*"$'\n'"$(cat "$site/await.log")"
    sleep $((3 * SLOWDOWN))
  done
}

# Runs a program outside the guests until the lab stops.
serve() { outside setsid --fork env --chdir "$site" "${@:2}" </dev/null &>>"$site/$1.log"; }

create_network() {
  local name
  ip netns add "$NAMESPACE"
  outside sh -ec "ip link set lo up; ip link add switch up type bridge; ip address add $OUTSIDE/24 dev switch"
  for name in "${!ADDRESS[@]}"; do
    outside sh -ec "ip tuntap add $name mode tap; ip link set $name up master switch"
  done
}

# The guests trust one certificate, which has the names of both services.
start_stand_ins() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=stand-ins -keyout "$site/stand-ins.key" \
    -out "$site/stand-ins.crt" -addext subjectAltName=DNS:registry-1.docker.io,DNS:acme-v02.api.letsencrypt.org 2>/dev/null
  echo "{version: 0.1, storage: {filesystem: {rootdirectory: $("$tests/build-base-images")}},
    http: {addr: ':443', tls: {certificate: stand-ins.crt, key: stand-ins.key}}}" >"$site/registry.yml"
  serve registry docker-registry serve registry.yml
  serve dns pebble-challtestsrv -defaultIPv4 '' -defaultIPv6 '' -dns01 "$OUTSIDE:53" -http01 '' -https01 '' -tlsalpn01 ''
  resolve registry-1.docker.io "$OUTSIDE"
  resolve acme-v02.api.letsencrypt.org "$OUTSIDE"
  resolve shop.example.org "${ADDRESS[host1]}" "${ADDRESS[host2]}" "${ADDRESS[host3]}"
  echo '{"pebble": {"listenAddress": ":14000", "managementListenAddress": ":15000", "httpPort": 80,
    "certificate": "stand-ins.crt", "privateKey": "stand-ins.key"}}' >"$site/pebble.json"
  serve pebble PEBBLE_VA_NOSLEEP=1 pebble -config pebble.json -dnsserver "$OUTSIDE:53"
  mkdir -p "$site/laptop/shop"
  outside curl --silent --retry 10 --retry-connrefused --insecure --output "$site/laptop/roots.pem" https://127.0.0.1:15000/roots/0
  printf '%s\n' "cacert $site/laptop/roots.pem" \
    "resolve shop.example.org:443:${ADDRESS[host1]},${ADDRESS[host2]},${ADDRESS[host3]}" >"$site/laptop/.curlrc"
}

resolve() {
  outside curl --silent --fail --retry 10 --retry-connrefused 127.0.0.1:8055/add-a \
    --data "{\"host\": \"$1\", \"addresses\": [$(printf '"%s"\n' "${@:2}" | paste -sd ,)]}"
}

# Leaves the guest as a new host is: with a name, an address, Docker and the shared directory.
start_guest() {
  vm "$1" start
  vm "$1" copy /usr/local/share/ca-certificates -C "$site" stand-ins.crt
  on "$1" "echo $1 >/etc/hostname; echo '127.0.1.1 $1' >>/etc/hosts; echo 'nameserver $OUTSIDE' >/etc/resolv.conf
    printf '%s\n' [Match] 'Name=vec0 en*' [Network] Address=${ADDRESS[$1]}/24 Gateway=$OUTSIDE >/etc/systemd/network/lab.network
    cat /usr/local/share/ca-certificates/stand-ins.crt >>/etc/ssl/certs/ca-certificates.crt
    mkdir -p /mnt/shared /etc/systemd/system.conf.d
    echo '$JVM_SETTINGS' >/etc/systemd/system.conf.d/lab.conf
    systemctl --quiet enable systemd-networkd"
  if [ "$1" != host4 ]; then
    vm "$1" copy /usr/local/lib -C "$site" cached-clock.so
    on "$1" 'echo /usr/local/lib/cached-clock.so >/etc/ld.so.preload'
  fi
  if [ "$1" = files ]; then
    on files "echo '/mnt/shared *(rw,no_root_squash,no_subtree_check)' >/etc/exports; systemctl --quiet enable nfs-server"
  else
    on "$1" "echo '${ADDRESS[files]}:/mnt/shared /mnt/shared nfs4 defaults' >>/etc/fstab; systemctl --quiet enable docker"
  fi
  vm "$1" reboot
}

# The guests' time of day stays ahead for some hours, because they would reject a certificate from their future.
compile() {
  gcc -std=c23 -O2 -shared -fPIC "-DSLOWDOWN=$SLOWDOWN" "-DEPOCH=$((EPOCHSECONDS + 4 * 3600))" -o "$site/$1.so" "$tests/site/$1.c"
}

start_lab() {
  stop_lab
  rm -rf "$site"
  mkdir -p "$site"
  # These download packages, which nothing in the namespace can.
  "$tests/build-kernel"
  "$tests/build-image"
  each compile cached-clock slow-clock
  create_network
  start_stand_ins
  start_guest files
  each start_guest "${HOSTS[@]}"
}

stop_lab() {
  local name
  [ -e "/run/netns/$NAMESPACE" ] || return 0
  for name in "${!ADDRESS[@]}"; do vm "$name" stop; done
  ip netns pids "$NAMESPACE" | xargs -r kill -KILL
  ip netns delete "$NAMESPACE"
}

# Usage: install_package HOST PACKAGE
install_package() {
  on "$1" 'rm -f /opt/*.deb'
  vm "$1" copy /opt -C "$(dirname "$2")" "$(basename "$2")"
  on "$1" 'apt-get install -qq --option Dpkg::Use-Pty=0 /opt/*.deb'
}

install() { install_package "$1" "$site/moorage.deb"; }

install_on_laptop() {
  rm -rf "$site/laptop/moorage"
  dpkg-deb --fsys-tarfile "$1" | tar -x -C "$site/laptop" --strip-components 4 --transform s/package/moorage/ ./usr/lib/moorage/package
}

# Drops all traffic between a host and the other hosts. The laptop and the file server still reach it.
partition() {
  outside nft "table bridge partition { chain forward { type filter hook forward priority 0
    iifname $1 oifname \"host*\" drop; oifname $1 iifname \"host*\" drop; }; }"
}

heal() { outside nft delete table bridge partition; }

power_off() { vm "$1" power-off; }

power_on() { vm "$1" power-on; }

cut_power_of_all() {
  each power_off files "${HOSTS[@]}"
  each power_on files "${HOSTS[@]}"
}

reboot() { vm "$1" reboot; }

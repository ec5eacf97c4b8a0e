#!/bin/bash
# Starts one member of a database without Moorage. It has the settings that the operator gives to PostgresBenchmark's database.
# Usage: by-hand.sh DIRECTORY OWN_ADDRESS ADDRESS...
set -euo pipefail
top=$1 own=$2 && shift 2
cert=$top/cert.pem key=$top/key.pem
mkdir -p "$top/$own" "$top/archive" && cd "$top/$own"
[ -e "$cert" ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=postgres \
  -addext "subjectAltName=$(printf 'IP:%s\n' "$@" | paste -sd, -)" -keyout "$key" -out "$cert"
echo "create user app password 'app'; create database app owner app;" >init.sql

cat >patroni.yaml <<END
scope: by-hand
name: $own
log: {level: WARNING}
watchdog: {mode: 'off'}
restapi: {listen: '$own:8008', connect_address: '$own:8008', certfile: $cert, keyfile: $key, cafile: $cert, verify_client: required}
ctl: {certfile: $cert, keyfile: $key, cacert: $cert}
etcd3: {hosts: '$(printf '%s:2379\n' "$@" | paste -sd, -)', protocol: https, cacert: $cert, cert: $cert, key: $key}
bootstrap:
  dcs:
    ttl: 15
    loop_wait: 2
    retry_timeout: 5
    synchronous_mode: true
    synchronous_mode_strict: true
    postgresql: {parameters: {wal_keep_size: 256MB}}
  initdb: [data-checksums, encoding: UTF8, locale: C.UTF-8]
  post_bootstrap: env PGOPTIONS=-csynchronous_commit=local psql -X -f $PWD/init.sql
postgresql:
  listen: $own:5432
  connect_address: $own:5432
  data_dir: $PWD/postgres
  bin_dir: $(printf '%s\n' /usr/lib/postgresql/*/bin | tail -1)
  pgpass: $PWD/pgpass
  use_unix_socket: true
  use_pg_rewind: true
  basebackup: {checkpoint: fast}
  authentication:
    superuser: &login {username: postgres, sslmode: verify-ca, sslrootcert: $cert, sslcert: $cert, sslkey: $key}
    replication: *login
  pg_hba: [local all all trust, hostssl replication postgres all cert, hostssl all postgres all cert, hostssl all all all scram-sha-256]
  parameters:
    unix_socket_directories: $PWD
    shared_buffers: 256MB
    max_wal_size: 512MB
    wal_sender_timeout: 10s
    wal_receiver_timeout: 10s
    wal_retrieve_retry_interval: 1s
    ssl: 'on'
    ssl_ca_file: $cert
    ssl_cert_file: $cert
    ssl_key_file: $key
    archive_mode: 'on'
    archive_timeout: 60s
    archive_command: nice gzip -1 <%p >$top/archive/%f.gz && sync $top/archive/%f.gz
END

etcd --name "$own" --data-dir etcd --pre-vote --logger zap --log-level error \
  --initial-cluster "$(for one; do echo "$one=https://$one:2380"; done | paste -sd, -)" \
  --{listen,advertise}-client-urls="https://$own:2379" --{listen,initial-advertise}-peer-urls="https://$own:2380" \
  --{,peer-}{cert,trusted-ca}-file="$cert" --{,peer-}key-file="$key" --{,peer-}client-cert-auth >etcd.log 2>&1 &
patroni patroni.yaml >patroni.log 2>&1 &

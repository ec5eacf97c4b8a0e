#!/bin/bash
# Runs a Gitea that calls nothing but webhooks, with its data in the current directory. The end-to-end tests use it too.
#
# Usage: gitea.sh PROGRAM ADDRESS HTTPS_PORT SSH_PORT WEBHOOK_HOSTS USER...
# Its webhooks trust the authorities in trusted.pem. It writes cert.pem, host_key.pub, and USER.token for each user.
set -euo pipefail
program=$1 address=$2 https_port=$3 ssh_port=$4 webhook_hosts=$5
shift 5

user=$(id -un)
switch=()
if [ "$(id -u)" = 0 ]; then
  # Gitea does not run as root.
  user=nobody
  switch=(setpriv --reuid "$user" --regid "$(id -g "$user")" --clear-groups)
fi
gitea=("${switch[@]}" env -i PATH="$PATH" HOME="$PWD" USER="$user" GITEA_WORK_DIR="$PWD" SSL_CERT_FILE="$PWD/trusted.pem"
  "$program" --config "$PWD/app.ini")

cat >app.ini <<INI
RUN_USER = $user
[server]
PROTOCOL = https
HTTP_ADDR = $address
HTTP_PORT = $https_port
DOMAIN = $address
ROOT_URL = https://$address:$https_port/
CERT_FILE = $PWD/cert.pem
KEY_FILE = $PWD/key.pem
OFFLINE_MODE = true
START_SSH_SERVER = true
BUILTIN_SSH_SERVER_USER = git
SSH_LISTEN_HOST = $address
SSH_PORT = $ssh_port
SSH_SERVER_HOST_KEYS = $PWD/host_key
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 20000
[security]
INSTALL_LOCK = true
[cron]
ENABLED = false
[cron.update_checker]
ENABLED = false
[picture]
DISABLE_GRAVATAR = true
ENABLE_FEDERATED_AVATAR = false
[actions]
ENABLED = false
[webhook]
ALLOWED_HOST_LIST = $webhook_hosts
INI
ssh-keygen -q -t ed25519 -N '' -C '' -f host_key
[ "${#switch[@]}" = 0 ] || chown -R "$user" .
"${gitea[@]}" cert --host "$address" --ca --ecdsa-curve P256
"${gitea[@]}" migrate
for name; do
  "${gitea[@]}" admin user create --username "$name" --email "$name@example.org" --random-password --must-change-password=false >/dev/null
  "${gitea[@]}" admin user generate-access-token --username "$name" --scopes write:repository,write:user --raw | tail -1 >"$name.token"
done
exec "${gitea[@]}" web

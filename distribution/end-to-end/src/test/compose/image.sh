#!/bin/bash
# Builds the image of the projects from the host's busybox.
set -euo pipefail
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
cd "$root"
chmod 755 .
mkdir -p bin tmp etc/app/conf.d app/node_modules var/lib/app/sub home/app
chmod 1777 tmp
cp "$(command -v busybox)" bin/busybox
for applet in $(bin/busybox --list); do [ -e "bin/$applet" ] || ln -s busybox "bin/$applet"; done
printf 'root:x:0:0::/:/bin/sh\napp:x:1000:1000::/home/app:/bin/sh\n' >etc/passwd
printf 'root:x:0:\napp:x:1000:\n' >etc/group
for file in etc/app/conf.d/default.conf etc/app/main.conf app/main.js app/node_modules/library.js var/lib/app/sub/seed home/app/profile; do
  echo "$file of the image" >"$file"
done
chown -R 1000:1000 home/app
for variant in probe:root probe-app:app; do
  tar -cf - . | docker import -c "USER ${variant#*:}" -c 'ENV PATH=/bin PORT=3000 HOST=0.0.0.0' \
    -c 'CMD ["sleep", "9999"]' - "moorage-test/${variant%:*}:1"
done

#!/usr/bin/env bash
# Usage: push-image.sh REGISTRY TAG MEGABYTES. Pushes a web server that responds with TAG. No Docker engine sees the image.
set -euo pipefail
api=http://$1/v2/web type=application/vnd.docker

# Uploads file $1, and prints its descriptor with the media type $2.
upload() {
  local digest location
  digest=sha256:$(sha256sum "$1" | cut -c-64)
  location=$(curl -fsS -i -X POST "$api/blobs/uploads/" | grep -oiP '^location: \K\S+')
  curl -fsS -T "$1" "$location&digest=$digest"
  printf '{"mediaType": "%s", "size": %s, "digest": "%s"}' "$type.$2" "$(stat -c %s "$1")" "$digest"
}

mkdir -p image/www
cp "$(command -v busybox)" image/
echo "$2" >image/www/index.html
truncate -s "$3M" image/padding
tar -C image -cf layer .
cat >config <<END
{"architecture": "$(dpkg --print-architecture)", "os": "linux",
 "config": {"Cmd": ["/busybox", "httpd", "-f", "-p", "8080", "-h", "/www"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer | cut -c-64)"]}}
END
gzip -1f layer
curl -fsS -X PUT -H "Content-Type: $type.distribution.manifest.v2+json" --data-binary @- "$api/manifests/$2" <<END
{"schemaVersion": 2, "mediaType": "$type.distribution.manifest.v2+json",
 "config": $(upload config container.image.v1+json), "layers": [$(upload layer.gz image.rootfs.diff.tar.gzip)]}
END

#!/bin/sh
# An uploaded program that uses its secret and its token. The test adds the other files.
echo "started with $PASSWORD"
while sleep 2; do
  token=$(cat "$MOOR_TOKEN_FILE")
  status=$(xargs -a clock.env -I '{}' env -S '{}' curl -s -m 30 -o /dev/null -w '%{http_code}' --cacert authority.pem \
    -H "Authorization: Bearer $token" "$(cat master)/v2/apps")
  echo "response $status token $(echo "$token" | cksum)"
done

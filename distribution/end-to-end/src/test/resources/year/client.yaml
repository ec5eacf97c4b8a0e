moorage: 1
kind: service
id: shop/client
workdir: code
command: sh client.sh
token: read
env: {PASSWORD: {secret: password}}
constraints: [[hostname, IS, node1]]
mem: 64MiB
stopTimeout: 1s
update: {warmup: 1s, healthyFor: 2s}

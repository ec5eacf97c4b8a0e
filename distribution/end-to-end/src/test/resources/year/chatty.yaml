moorage: 1
kind: service
id: shop/chatty
command: while sleep 1; do seq -f '%0999.0f' 300; done
instances: 2
constraints: [[hostname, UNIQUE]]
mem: 64MiB

moorage: 1
kind: service
id: shop/web
image: IMAGE
port: 8080
health: /
routes: [shop.test]
instances: 2
constraints: [[hostname, GROUP_BY, "2"]]
mem: 32MiB
stopTimeout: 1s
update: {warmup: 1s, healthyFor: 2s}

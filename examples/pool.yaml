# A pool that starts up to three more agents on this host while tasks wait, and stops each after 30 idle seconds.
#   moor run examples/pool.yaml
#   moor describe burst
#   moor rm burst
kind: pool
id: burst
provider: local
types:
  - name: small
    resources: {cpus: 1, mem: 1024, disk: 1024}
    pricePerHour: 0.05
attributes: {rack: cloud}
min: 0
max: 3
idleSeconds: 30

# A pool that starts up to three more agents on this host while tasks wait, and stops each after 30 idle seconds.
#   moor run examples/pool.yaml
#   moor describe burst
#   moor rm burst
moorage: 1
kind: pool
id: burst
provider: local
types:
  small: {cpus: 1, mem: 1GiB, disk: 1GiB, pricePerHour: 0.05}
attributes: {rack: cloud}
min: 0
max: 3
idle: 30s

moorage: 1
kind: job
id: pool-batch
role: batch
command: sleep 5
array: 8
cpus: 1
mem: 32MiB
timeout: 30s

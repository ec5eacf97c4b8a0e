id: pool-batch
role: batch
command: sleep 5
array: 8
cpus: 1
mem: 32
timeoutSeconds: 30

# The engines in the examples and guides of release 0.4, without passEnv, which the client resolves.
kind: engine
id: files
template:
  cpus: 0.1
  mem: 64
  requires:
  - {check: command -v python3 && command -v curl, message: This example needs python3 and curl.}
  components:
    server:
      ports: {http: 1}
      volume: 16
      files: {greeting: 'Hello from {{CLUSTER_ID}}

          '}
      command: 'cat greeting >>data/starts

        exec python3 -m http.server --bind $IP --directory data $PORT_HTTP

        '
      ready: curl -f --noproxy '*' http://$IP:$PORT_HTTP/
    worker:
      scalable: true
      after: [server]
      command: exec sleep 1000000
      ready: curl -f --noproxy '*' http://$SERVER_IP:$SERVER_PORT_HTTP/starts
      stop: echo "Worker $INDEX has handed over its work."
  endpoints: {files: 'http://{{SERVER_IP}}:{{SERVER_PORT_HTTP}}'}
  hints: {List the starts: 'moor exec {{SERVER_TASK}} -- curl -s http://{{SERVER_IP}}:{{SERVER_PORT_HTTP}}/starts'}
components:
  worker: {count: 2}
---
kind: engine
id: dask
template: dask
version: 2026.8.0
components:
  scheduler: {cpus: 0.25}
  worker: {count: 1, max: 4, cpus: 1, mem: 1024}
---
kind: engine
id: flink
template: flink
version: 2.3.0
components:
  jobmanager: {cpus: 0.25, mem: 1280}
  taskmanager: {count: 1, cpus: 0.5, mem: 1280}
---
kind: engine
id: hadoop
template: hadoop
version: 3.4.2
components:
  namenode: {cpus: 0.2, mem: 768, volume: 512}
  datanode: {count: 2, cpus: 0.1, mem: 512, volume: 1024}
  resourcemanager: {cpus: 0.2, mem: 1024}
  nodemanager: {count: 1, cpus: 0.5, mem: 2048}
---
kind: engine
id: ray
template: ray
version: 2.60.0
components:
  head: {cpus: 0.25, mem: 2560}
  worker: {count: 0, max: 2, cpus: 0.5, mem: 1024}
---
kind: engine
id: slurm
template: slurm
components:
  worker: {max: 4, cpus: 1, mem: 1088}
---
kind: engine
id: pool-ray
role: ray
template: ray
version: 2.60.0
components:
  head: {cpus: 0.5, mem: 2560}
  worker: {count: 0, max: 3, cpus: 1, mem: 1024}
---
kind: engine
id: files
template:
  cpus: 0.1
  mem: 64
  components:
    server:
      ports: {http: 1}
      command: exec python3 -m http.server --bind $IP $PORT_HTTP
      ready: curl -f --noproxy '*' http://$IP:$PORT_HTTP/
    worker:
      scalable: true
      after: [server]
      command: echo "Using $SERVER_IP:$SERVER_PORT_HTTP"; exec sleep 86400
  endpoints: {files: 'http://{{SERVER_IP}}:{{SERVER_PORT_HTTP}}'}
---
kind: engine
id: ray
template: ray
version: 2.60.0
components:
  worker: {count: 1, max: 8, cpus: 2, mem: 4096}
---
kind: engine
id: checkpoints
template: flink
env: {MOORAGE_PROTECT_ALLOW: "10.1.0.0/16, 10.2.0.7"}
config:
  conf/config.yaml: {execution.checkpointing.dir: "file:///mnt/shared/checkpoints"}
---
kind: engine
id: replicas
template: hadoop
config:
  conf/hdfs-site.xml: {dfs.replication: 3}
components:
  datanode: {count: 5, volume: 500, constraints: [[hostname, UNIQUE]]}
---
# Fields that no example has.
kind: engine
id: all
role: data
template: ray
user: ray
protected: true
home: /opt/ray
interruptible: true
container: {docker: {image: "ray:1", parameters: [{key: shm-size, value: 1g}]}, volumes: [{containerPath: /mnt, hostPath: /srv, mode: RO}]}
secrets: {s3: {source: s3-key}}
env: {KEY: {secret: s3}}
uris: ["https://example.org/a.tgz"]
files: {bin/extra: "#!/bin/sh\necho {{IP}}"}
config: {a.properties: {ratio: 0.5}}
hints: {Extra: "moor exec {{HEAD_TASK}} -- bin/extra"}
requires: []
components:
  worker: {max: 3, stop: "", handOver: false, handOverSeconds: 90, readySeconds: 30}
  extra: {command: serve, after: [head], scalable: true, count: 2}
---
# It deletes values of its template.
kind: engine
id: deleting
template: slurm
env: {MOORAGE_MEMORY_MONITOR: null}
components: {gpu: null, worker: {count: 1}}

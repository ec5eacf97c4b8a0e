# The long-running part of the example: a service, and a Ray cluster whose workers come and go. See run.sh.
moorage: 1
kind: service
id: front
role: web
command: exec python3 -m http.server --bind "$MOORAGE_HOST_IP" "$PORT"
port: 8080
cpus: 0.5
mem: 128MiB
---
moorage: 1
kind: engine
id: pool-ray
role: ray
template: ray
version: 2.60.0
passEnv: ["PIP_*", https_proxy, no_proxy, ENGINE_CACHE]
components:
  head: {cpus: 0.5, mem: 2560MiB}
  worker: {scale: {min: 0, max: 3}, cpus: 1, mem: 1GiB}

# The long-running part of the example: a service, and a Ray cluster whose workers come and go. See run.sh.
id: /front
role: web
cmd: exec python3 -m http.server --bind "$MOORAGE_HOST_IP" "$PORT0"
cpus: 0.5
mem: 128
---
kind: engine
id: pool-ray
role: ray
template: ray
version: 2.60.0
passEnv: ["PIP_*", https_proxy, no_proxy, ENGINE_CACHE]
components:
  head: {cpus: 0.5, mem: 2560}
  worker: {count: 0, max: 3, cpus: 1, mem: 1024}

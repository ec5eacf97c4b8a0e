# Dask with one to four workers, which follow its adaptive target. The agents need Python with venv.
#   moor run examples/dask.yaml       # installs Dask, and prints how to connect
#   moor rm dask
moorage: 1
kind: engine
id: dask
template: dask
version: "2026.8.0"
passEnv: [PIP_*, https_proxy, no_proxy, ENGINE_CACHE]
components:
  scheduler: {cpus: 0.25}
  worker: {scale: {min: 1, max: 4}, cpus: 1, mem: 1GiB}

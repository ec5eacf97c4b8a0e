# An engine with its own template: a file server, and workers that start once it responds.
moorage: 1
kind: engine
id: files
template:
  mem: 64MiB
  requires:
    - {check: command -v python3 && command -v curl, message: This example needs python3 and curl.}
  components:
    server:
      ports: {http: 1}
      volumes: {data: {size: 16MiB}}
      config:
        greeting: "Hello from {{CLUSTER_ID}}\n"
      command: |
        cat greeting >>data/starts
        exec python3 -m http.server --bind $IP --directory data $PORT_HTTP
      ready: curl -f --noproxy '*' http://$IP:$PORT_HTTP/
    worker:
      scalable: true
      after: [server]
      command: exec sleep 1000000
      ready: curl -f --noproxy '*' http://$SERVER_IP:$SERVER_PORT_HTTP/starts
      stop: echo "Worker $INDEX has handed over its work."
  endpoints:
    files: "http://{{SERVER_IP}}:{{SERVER_PORT_HTTP}}"
  hints:
    List the starts: "moor exec {{SERVER_TASK}} -- curl -s http://{{SERVER_IP}}:{{SERVER_PORT_HTTP}}/starts"
components:
  worker: {instances: 2}

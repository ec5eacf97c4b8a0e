id: /shop/site
instances: 2
cpus: 0.1
mem: 64
cmd: exec python3 web.py
env: {VERSION: one}
portDefinitions: [{name: web}, {name: admin}, {name: closed}, {name: broken}, {name: raw, port: 7000}]
labels:
  HAPROXY_0_VHOST: shop.localhost,unknown.localhost
  HAPROXY_0_REDIRECT_TO_HTTPS: "true"
  MOORAGE_0_ACME: "true"
  HAPROXY_1_VHOST: shop.localhost
  HAPROXY_1_PATH: /admin
  HAPROXY_1_HTTP_BACKEND_PROXYPASS_PATH: /admin
  HAPROXY_1_AUTH: "staff:ann:{SHA}CEo1Ae3vaEXy8eQZjsOiuBz1xrw="
  HAPROXY_1_STICKY: "true"
  HAPROXY_2_VHOST: closed.localhost
  HAPROXY_2_BACKEND_NETWORK_ALLOWED_ACL: 192.0.2.0/24 2001:db8::/32
  MOORAGE_2_TLS_SECRET: closed-tls
  HAPROXY_3_VHOST: shop.localhost
  HAPROXY_3_PATH: /broken
  HAPROXY_3_AUTH: plain-text
files:
  # It dies at SIGTERM, so a slow request succeeds only if the deployment waits for it.
  web.py: |
    import http.server, os, threading, time

    class Site(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        def do_GET(self):
            time.sleep(4 if self.path == "/slow" else 0)
            body = f"{{VERSION}} {self.path}".encode()
            self.send_response(200)
            self.send_header("Content-Length", len(body))
            self.end_headers()
            self.wfile.write(body)

    for port in reversed(os.environ["PORTS"].split(",")):
        server = http.server.ThreadingHTTPServer(("{{MOORAGE_HOST_IP}}", int(port)), Site)
        threading.Thread(target=server.serve_forever).start()
    threading.Event().wait()
healthChecks: [{protocol: MESOS_TCP, portIndex: 0, delaySeconds: 1, intervalSeconds: 2}]
---
id: /shop/api
instances: 2
cpus: 0.1
mem: 128
cmd: exec TOOLS/python api.py
env: {VERSION: one}
portDefinitions: [{name: grpc}]
labels: {HAPROXY_0_VHOST: api.localhost, MOORAGE_0_ACME: "true", MOORAGE_0_PROTOCOL: grpc}
files:
  api.py: |
    import concurrent.futures, grpc, signal

    get = grpc.unary_unary_rpc_method_handler(lambda request, context: b"\x0a\x03{{VERSION}}")
    server = grpc.server(concurrent.futures.ThreadPoolExecutor(), [grpc.method_handlers_generic_handler("Api", {"Get": get})])
    server.add_insecure_port("{{MOORAGE_HOST_IP}}:{{PORT_GRPC}}")
    server.start()
    signal.signal(signal.SIGTERM, lambda *ignored: server.stop(5))
    server.wait_for_termination()
healthChecks: [{protocol: MESOS_TCP, portIndex: 0, delaySeconds: 1, intervalSeconds: 2}]

# A web app behind the proxy's TLS. For each request it reads from a store, which checks its password.
id: /shop
apps:
  - id: store
    cpus: 0.1
    mem: 32
    args: [httpd, -f, -p, "8080", -h, /www, -c, /run/secrets/httpd.conf]
    secrets:
      accounts: {source: accounts, onChange: SIGHUP}
    labels: {HAPROXY_0_VHOST: store.localhost}
    container:
      type: DOCKER
      docker:
        image: moorage-example/web:1
        network: BRIDGE
        portMappings: [{containerPort: 8080, hostPort: 0, labels: {VIP_0: "store:80"}}]
      volumes: [{containerPath: /run/secrets/httpd.conf, secret: accounts}]
    healthChecks:
      - {protocol: MESOS_TCP, portIndex: 0, delaySeconds: 1, intervalSeconds: 2}

  - id: web
    dependencies: [/shop/store]
    instances: 2
    cpus: 0.1
    mem: 128
    cmd: exec python3 web.py
    secrets:
      password: {source: password, onChange: restart}
    env:
      PASSWORD: {secret: password}
    labels: {HAPROXY_0_VHOST: shop.localhost, MOORAGE_0_TLS_SECRET: shop-tls}
    portDefinitions: [{name: http}]
    files:
      web.py: |
        import base64, http.server, os, urllib.request

        password = os.environ["PASSWORD"]
        login = {"Authorization": "Basic " + base64.b64encode(b"web:" + password.encode()).decode()}

        class Shop(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                try:
                    urllib.request.urlopen(urllib.request.Request("http://store.shop.moorage", headers=login)).read()
                    status, body = 200, password + " " + os.environ["MESOS_TASK_ID"]
                except OSError as error:
                    status, body = 500, repr(error)
                self.send_response(status)
                self.send_header("Content-Length", len(body))
                self.end_headers()
                self.wfile.write(body.encode())

        http.server.ThreadingHTTPServer(("{{MOORAGE_HOST_IP}}", {{PORT_HTTP}}), Shop).serve_forever()
    healthChecks:
      - {protocol: MESOS_TCP, portIndex: 0, delaySeconds: 1, intervalSeconds: 2}

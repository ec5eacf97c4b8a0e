# Redis on a volume, and a web app that counts its visits there. Both listen on their agent's address.
# On Debian: apt-get install redis-server bind9-dnsutils python3
#
#   moor up --detach --dns 127.0.0.1:8053
#   head -c 18 /dev/urandom | base64 | moor secret set redis-password --role shop
#   moor run examples/shop.yaml
#
# With a team's token, add visibleTo: "*" to both services, or DNS omits them.
moorage: 1
kind: service
id: shop/redis
role: shop
mem: 64MiB
# Standard input keeps the password out of the process list.
command: |
  exec redis-server - <<END
  bind $MOORAGE_HOST_IP
  port $PORT
  requirepass "$REDISCLI_AUTH"
  dir data
  appendonly yes
  maxmemory 32mb
  END
port: 6379
health: {command: redis-cli -h $MOORAGE_HOST_IP -p $PORT ping | grep -q PONG}
volumes: {data: 128MiB}
env:
  REDISCLI_AUTH: {secret: redis-password}
---
moorage: 1
kind: service
id: shop/web
role: shop
after: [redis]
mem: 128MiB
command: |
  exec python3 - <<'END'
  import http.server, os, subprocess

  def run(command):
      return subprocess.check_output(command, shell=True, text=True).split()

  class Counter(http.server.BaseHTTPRequestHandler):
      def do_GET(self):
          dig = "dig @$DNS_HOST -p $DNS_PORT +short"
          host = run(f"{dig} A redis-shop.marathon.mesos")[0]
          port = int(run(f"{dig} SRV _redis-shop._tcp.marathon.mesos")[2])
          visits = int(run(f"redis-cli -h {host} -p {port} incr visits")[0])
          self.send_response(200)
          self.end_headers()
          self.wfile.write(f"Visit {visits}\n".encode())

  http.server.HTTPServer((os.environ["MOORAGE_HOST_IP"], int(os.environ["PORT"])), Counter).serve_forever()
  END
port: 8080
env:
  REDISCLI_AUTH: {secret: redis-password}
  # On a cluster of several hosts, use the address of a master or proxy that has --dns.
  DNS_HOST: 127.0.0.1
  DNS_PORT: "8053"

# Traefik as the public ingress, with certificates from Let's Encrypt, an access log and Prometheus metrics.
# It runs on an agent with the attribute ingress:true, which must run as root and have moor and Traefik 3.7 or newer on
# its PATH. Set the master and your e-mail address below; using Let's Encrypt means accepting its terms. Then:
#
#   moor token create ingress --ttl 90d | moor secret set token --role ingress
#   moor cluster authority | moor secret set authority --role ingress
#   moor run examples/ingress.yaml
#   moor logs /ingress
#
# Repeat the first command before the token expires, or the routes stop following your apps. That restarts Traefik.
# With tenants, first read "With tenants" in docs/workloads/networking.md.
moorage: 1
kind: service
id: ingress
role: ingress
user: root # for ports 80 and 443
instances: 1 # for more, see "Several instances" in docs/workloads/networking.md
constraints: [[ingress, IS, "true"], [hostname, UNIQUE]]
cpus: 1
mem: 1GiB
command: |
  export HOME=$MESOS_SANDBOX TRAEFIK_ENTRYPOINTS_METRICS_ADDRESS=$MOORAGE_HOST_IP:$PORT_METRICS
  mkdir -p .moor/authorities && cp authority.pem .moor/authorities/
  exec moor ingress --http 0.0.0.0:80 --https 0.0.0.0:443 --drain-timeout 30
stopTimeout: 45s
ports: {metrics: auto}
health: /ping
secrets: {token: restart}
files:
  authority.pem: "{{secret authority}}"
volumes: {certificates: 64MiB}
env:
  MOOR_MASTER: https://master1.example.org:5050
  MOOR_TOKEN: {secret: token}
  MOOR_JAVA_OPTS: -Xmx256m
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_EMAIL: ops@example.org
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_CASERVER: https://acme-v02.api.letsencrypt.org/directory
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_HTTPCHALLENGE_ENTRYPOINT: web
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_STORAGE: certificates/acme.json
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_KEYTYPE: EC256
  TRAEFIK_ACCESSLOG_FORMAT: json
  TRAEFIK_METRICS_PROMETHEUS_ENTRYPOINT: metrics
  TRAEFIK_PING_ENTRYPOINT: metrics

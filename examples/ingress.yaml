# Traefik as the public ingress, with certificates from Let's Encrypt, an access log and Prometheus metrics.
# It runs on an agent with the attribute ingress:true, which must run as root and have moor and Traefik 3.7 or newer on
# its PATH. Set your e-mail address below; using Let's Encrypt means accepting its terms. Then:
#
#   moor run examples/ingress.yaml
#   moor logs /ingress
#
# Its token renews itself. With TLS, the launch policy must list its role in protect_services.ingress_roles.
# With authentication but "protect_services": false, add "files: {credential: {secret: credential}}" and
# "--credential credential" below, and first run:
#
#   moor token create ingress --renewing ingress | moor secret set credential --role ingress
#
# If teams share the cluster, the launch policy must let it run as root, and grant each team its host names:
#   {"roles": {"ingress": {"users": ["root"]}, "shop": {"proxy_hosts": ["shop.example.org"]}},
#    "protect_services": {"ingress_roles": ["ingress"]}}
# The open port 'metrics' shows every team's service IDs and certificate names.
moorage: 1
kind: service
id: ingress
role: ingress
user: root # for ports 80 and 443
instances: 1
constraints: [[ingress, IS, "true"], [hostname, UNIQUE]]
cpus: 1
mem: 1GiB
command: |
  export HOME=$MESOS_SANDBOX TRAEFIK_ENTRYPOINTS_METRICS_ADDRESS=$MOORAGE_HOST_IP:$PORT_METRICS
  exec moor ingress --http 0.0.0.0:80 --https 0.0.0.0:443 --drain-timeout 30
stopTimeout: 45s
ports: {metrics: auto}
health: /ping
token: ingress
volumes: {certificates: 64MiB}
env:
  MOOR_JAVA_OPTS: -Xmx256m
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_EMAIL: ops@example.org
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_CASERVER: https://acme-v02.api.letsencrypt.org/directory
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_HTTPCHALLENGE_ENTRYPOINT: web
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_STORAGE: certificates/acme.json
  TRAEFIK_CERTIFICATESRESOLVERS_ACME_ACME_KEYTYPE: EC256
  TRAEFIK_ACCESSLOG_FORMAT: json
  TRAEFIK_METRICS_PROMETHEUS_ENTRYPOINT: metrics
  TRAEFIK_PING_ENTRYPOINT: metrics

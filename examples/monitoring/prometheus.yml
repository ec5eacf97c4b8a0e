# Scrapes a Moorage cluster; see docs/operate/monitoring.md. Replace 127.0.0.1:5050 with your master's address.
# With authentication, uncomment "authorization". With TLS, also uncomment "scheme" and "tls_config", and use https URLs.
# 'moor token keep' renews the file "token". If Prometheus runs as a service with "token: monitoring", use
# .moorage-access/token and .moorage-access/authority.pem instead, and add its role to the launch policy's monitoring_roles.
# With ACLs, an ordinary token needs get_endpoints for /metrics, and every view permission for the agents' metrics.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: moorage-masters
    # authorization: {type: Bearer, credentials_file: token}
    # scheme: https
    # tls_config: {ca_file: authority.pem}
    static_configs:
      - targets: ["127.0.0.1:5050"] # List every master.

  - job_name: moorage-agents
    # authorization: {type: Bearer, credentials_file: token}
    # scheme: https
    # tls_config: {ca_file: authority.pem}
    http_sd_configs:
      - url: http://127.0.0.1:5050/moorage/v1/discovery/prometheus
        refresh_interval: 15s
        # authorization: {type: Bearer, credentials_file: token}
        # tls_config: {ca_file: authority.pem}
    relabel_configs:
      - {source_labels: [__meta_moorage_hostname], target_label: instance}
      - {source_labels: [__meta_moorage_agent_id], target_label: agent_id}
      # These two rules scrape through the master. Delete them to scrape each agent's own port.
      - {target_label: __address__, replacement: "127.0.0.1:5050"}
      - {target_label: __metrics_path__, source_labels: [agent_id], replacement: /moorage/v1/agents/$1/metrics}

  # Your own services, on ports named "metrics". Only discovery uses the token: the services must not receive it.
  - job_name: services
    http_sd_configs:
      - url: http://127.0.0.1:5050/v2/discovery/prometheus?port=metrics
        refresh_interval: 15s
        # authorization: {type: Bearer, credentials_file: token}
        # tls_config: {ca_file: authority.pem}
    relabel_configs:
      - {source_labels: [__meta_marathon_app], target_label: workload}
      - {source_labels: [__meta_marathon_role], target_label: role}
      - {source_labels: [__meta_marathon_task], target_label: task_id}

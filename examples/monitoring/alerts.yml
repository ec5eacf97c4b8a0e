# Prometheus alert rules for one Moorage cluster. docs/operate/monitoring.md explains what to do about each alert.
groups:
  - name: moorage
    rules:
      - alert: MoorageNoLeader
        expr: absent(moorage_leads == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No reachable master is the leader."

      - alert: MoorageTargetDown
        expr: up{job=~"moorage-.*"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }} ({{ $labels.job }})."

      - alert: MoorageAgentUnreachable
        expr: max by (agent_id, hostname) (moorage_agent_connected) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Agent {{ $labels.hostname }} is not connected."

      - alert: MooragePluginFailed
        expr: moorage_plugin_failed > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Plugin {{ $labels.plugin }} has failed on {{ $labels.instance }}."

      - alert: MoorageAgentPluginFailed
        expr: max by (agent_id, hostname) (moorage_agent_plugins_failed) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A plugin of agent {{ $labels.hostname }} has failed or is unhealthy."

      - alert: MoorageFrameworkDisconnected
        expr: max by (framework, framework_id) (moorage_framework_connected) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Framework {{ $labels.framework }} is disconnected."

      - alert: MoorageStateNearLimit
        expr: moorage_state_bytes / moorage_state_limit_bytes > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The stored state is at {{ $value | humanizePercentage }} of its limit."

      - alert: MoorageSlowCommits
        expr: moorage_commit_seconds{quantile="0.99"} > 1 and on (instance) rate(moorage_commits_total[2m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Commits on {{ $labels.instance }} take more than a second."

      - alert: MoorageDiskNearlyFull
        expr: moorage_disk_free_bytes / moorage_disk_size_bytes < 0.15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanizePercentage }} free."

      - alert: MoorageInodesNearlyExhausted
        expr: moorage_disk_free_inodes / (moorage_disk_inodes > 0) < 0.15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanizePercentage }} of its inodes free."

      - alert: MoorageHeapNearLimit
        expr: >-
          min_over_time(jvm_memory_used_bytes{job=~"moorage-.*",area="heap"}[5m])
          / jvm_memory_max_bytes{job=~"moorage-.*",area="heap"} > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.instance }} stays {{ $value | humanizePercentage }} full."

      - alert: MoorageServiceBelowInstanceCount
        expr: >-
          max by (kind, workload, role) (moorage_workload_ready{kind!~"batch|cron"})
          < max by (kind, workload, role) (moorage_workload_desired)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.workload }} has fewer ready instances than it specifies."

      - alert: MoorageServiceCrashLooping
        expr: max by (kind, workload, role) (max_over_time(moorage_workload_status{status="crashing"}[2m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The tasks of {{ $labels.workload }} keep exiting."

      - alert: MoorageWorkloadFailed
        expr: max by (kind, workload, role) (moorage_workload_status{status=~"failed|stuck"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.workload }} ({{ $labels.kind }}) has failed."

      - alert: MoorageRequestsFailing
        expr: >-
          sum by (kind, workload, role) (rate(moorage_plugin_service_request_errors_total[5m]))
          / sum by (kind, workload, role) (rate(moorage_plugin_service_requests_total[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.workload }} fails {{ $value | humanizePercentage }} of its requests."

      - alert: MoorageTaskMemoryNearLimit
        expr: >-
          max by (framework, workload, role) (moorage_task_memory_rss_bytes / moorage_task_memory_limit_bytes) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A task of {{ $labels.workload }} uses {{ $value | humanizePercentage }} of its memory limit."

      - alert: MoorageTaskCpuThrottled
        expr: >-
          sum by (framework, workload, role) (rate(moorage_task_cpu_throttled_periods_total[5m]))
          / sum by (framework, workload, role) (rate(moorage_task_cpu_periods_total[5m])) > 0.5
        for: 15m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.workload }} reaches its CPU limit in {{ $value | humanizePercentage }} of all periods."

      - alert: MoorageFrequentEvictions
        expr: 3600 * sum(rate(moorage_cluster_evictions_total[10m])) / sum(moorage_agents_connected) > 6
        for: 15m
        labels: {severity: info}
        annotations:
          summary: "Each agent evicts {{ $value | humanize }} revocable tasks an hour."

# For "promtool test rules": each series is healthy for 30 minutes, and then just past its threshold.
rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'moorage_leads', values: 1+0x30 0+0x30}
      - {series: 'up{job="moorage-agents"}', values: 1+0x30 0+0x30}
      - {series: 'moorage_agent_connected', values: 1+0x30 0+0x30}
      - {series: 'moorage_plugin_failed', values: 0+0x30 1+0x30}
      - {series: 'moorage_agent_plugins_failed', values: 0+0x30 1+0x30}
      - {series: 'moorage_framework_connected', values: 1+0x30 0+0x30}
      - {series: 'moorage_state_bytes', values: 79+0x30 81+0x30}
      - {series: 'moorage_state_limit_bytes', values: 100+0x30 100+0x30}
      - {series: 'moorage_commit_seconds{quantile="0.99"}', values: 0.9+0x30 1.1+0x30}
      - {series: 'moorage_commits_total', values: 0+1x30 31+1x30}
      - {series: 'moorage_disk_free_bytes', values: 16+0x30 14+0x30}
      - {series: 'moorage_disk_size_bytes', values: 100+0x30 100+0x30}
      - {series: 'moorage_disk_free_inodes', values: 16+0x30 14+0x30}
      - {series: 'moorage_disk_inodes', values: 100+0x30 100+0x30}
      - {series: 'jvm_memory_used_bytes{job="moorage-masters",area="heap"}', values: 84+0x30 86+0x30}
      - {series: 'jvm_memory_max_bytes{job="moorage-masters",area="heap"}', values: 100+0x30 100+0x30}
      - {series: 'moorage_workload_ready{kind="service"}', values: 2+0x30 1+0x30}
      - {series: 'moorage_workload_desired{kind="service"}', values: 2+0x30 2+0x30}
      - {series: 'moorage_workload_ready{kind="batch"}', values: 1+0x30 1+0x30}
      - {series: 'moorage_workload_desired{kind="batch"}', values: 2+0x30 2+0x30}
      - {series: 'moorage_workload_status{status="crashing"}', values: _x31 1+0x30}
      - {series: 'moorage_workload_status{status="failed"}', values: _x31 1+0x30}
      - {series: 'moorage_plugin_service_request_errors_total', values: 0+4x30 126+6x30}
      - {series: 'moorage_plugin_service_requests_total', values: 0+100x61}
      - {series: 'moorage_task_memory_rss_bytes', values: 89+0x30 91+0x30}
      - {series: 'moorage_task_memory_limit_bytes', values: 100+0x30 100+0x30}
      - {series: 'moorage_task_cpu_periods_total', values: 0+10x30 310+10x30}
      - {series: 'moorage_task_cpu_throttled_periods_total', values: 0+4x30 126+6x30}
      - {series: 'moorage_cluster_evictions_total', values: 0+1x30 32+2x30}
      - {series: 'moorage_agents_connected', values: 11+0x61}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 31m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 60m
        exp_samples:
          - {labels: '{alertname="MoorageNoLeader"}', value: 1}
          - {labels: '{alertname="MoorageTargetDown"}', value: 1}
          - {labels: '{alertname="MoorageAgentUnreachable"}', value: 1}
          - {labels: '{alertname="MooragePluginFailed"}', value: 1}
          - {labels: '{alertname="MoorageAgentPluginFailed"}', value: 1}
          - {labels: '{alertname="MoorageFrameworkDisconnected"}', value: 1}
          - {labels: '{alertname="MoorageStateNearLimit"}', value: 1}
          - {labels: '{alertname="MoorageSlowCommits"}', value: 1}
          - {labels: '{alertname="MoorageDiskNearlyFull"}', value: 1}
          - {labels: '{alertname="MoorageInodesNearlyExhausted"}', value: 1}
          - {labels: '{alertname="MoorageHeapNearLimit"}', value: 1}
          - {labels: '{alertname="MoorageServiceBelowInstanceCount"}', value: 1}
          - {labels: '{alertname="MoorageServiceCrashLooping"}', value: 1}
          - {labels: '{alertname="MoorageWorkloadFailed"}', value: 1}
          - {labels: '{alertname="MoorageRequestsFailing"}', value: 1}
          - {labels: '{alertname="MoorageTaskMemoryNearLimit"}', value: 1}
          - {labels: '{alertname="MoorageTaskCpuThrottled"}', value: 1}
          - {labels: '{alertname="MoorageFrequentEvictions"}', value: 1}

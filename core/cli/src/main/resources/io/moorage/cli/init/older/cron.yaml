# A cron job: Moorage runs its command on a schedule.
# Create or update it with 'moor run FILE', and try it with 'moor jobs NAME --now'. All fields: 'moor fields cron'
name: "{{name}}"

# Minute, hour, day of month, month, day of week. This one runs every five minutes.
schedule: "*/5 * * * *"
scheduleTimeZone: UTC

# A shell command. A run succeeds if it exits with 0.
command: |
  echo "Hello from $CHRONOS_JOB_NAME at $(date)"

# Resources per run. Memory and disk are in MiB.
cpus: 0.1
mem: 64
disk: 16

# Extra attempts after a failure.
retries: 2

# Run on idle resources, at the risk of evictions.
#revocable: true

# Time limit in seconds.
#maxCompletionTime: 600

# If the previous run is still active: forbid, allow, replace or queue.
#overlap: forbid

# For runs missed during an outage: skip, latest or all.
#missedRuns: skip

# Environment variables.
#environmentVariables:
#  - {name: LOG_LEVEL, value: info}

# Run the command in a container image instead of on the host.
#container: {type: DOCKER, image: "alpine:3"}

# A scheduled job: Moorage runs its command at the given times.
# Create or update it with 'moor run FILE', and try it with 'moor jobs NAME --now'. All fields: 'moor fields job'
moorage: 1
kind: job
id: "{{name}}"

schedule:
  # Minute, hour, day of month, month, day of week. This one runs every five minutes.
  at: "*/5 * * * *"
  timeZone: UTC
  # If the previous run is still active: forbid, allow, replace or queue.
  overlap: forbid

# A shell command. A run succeeds if it exits with 0.
command: |
  echo "Hello from {{name}} at $(date)"

# Resources per run.
cpus: 0.1
mem: 64MiB

# Extra attempts after a failure.
#retries: 2

# Time limit per attempt.
#timeout: 10m

# Run on idle resources, at the risk of evictions.
#revocable: true

# Environment variables.
#env:
#  LOG_LEVEL: info

# Run the command in a container image instead of on the host.
#image: alpine:3

# A service: Moorage keeps its instances running and replaces any that exit.
# Create or update it with 'moor run FILE'. All fields: 'moor fields service --older'
id: "{{name}}"

# A shell command that stays in the foreground. A server should listen on $MOORAGE_HOST_IP:$PORT0.
cmd: |
  while true; do
    echo "Hello from $MARATHON_APP_ID on $HOST"
    sleep 10
  done

instances: 1

# Resources per instance. Memory is in MiB.
cpus: 0.1
mem: 64

# Environment variables.
#env:
#  LOG_LEVEL: info

# Run the command in a container image instead of on the host.
#container:
#  docker: {image: "alpine:3"}

# Replace instances that fail this check. Deployments wait until it passes.
#healthChecks:
#  - {protocol: MESOS_HTTP, path: /, portIndex: 0, gracePeriodSeconds: 30, intervalSeconds: 5}

# Run at most one instance per host.
#constraints:
#  - [hostname, UNIQUE]

# During an update, keep all instances healthy and start at most 50% extra.
#upgradeStrategy: {minimumHealthCapacity: 1, maximumOverCapacity: 0.5}

# A service: Moorage keeps its instances running and replaces any that exit.
# Create or update it with 'moor run FILE'. All fields: 'moor fields service'
moorage: 1
kind: service
id: "{{name}}"

# A shell command that stays in the foreground. A server should listen on $PORT.
command: |
  while true; do
    echo "Hello from $MARATHON_APP_ID on $HOST"
    sleep 10
  done

instances: 1

# Resources per instance.
cpus: 0.1
mem: 64MiB

# Environment variables.
#env:
#  LOG_LEVEL: info

# Run the command in a container image instead of on the host.
#image: alpine:3

# The port to which clients connect. An instance gets traffic once it listens.
#port: 8080

# Check this path instead of only the port, and replace instances that fail.
#health: /healthz

# Serve the port at these host names through the cluster's proxies.
#routes: [web.example.org]

# Run at most one instance per host.
#constraints:
#  - [hostname, UNIQUE]

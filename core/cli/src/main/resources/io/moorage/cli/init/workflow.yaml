# A workflow: each step is a job that starts when the steps before it have succeeded.
# Submit it with 'moor run FILE', then see 'moor batch status NAME'. All fields: 'moor fields workflow'
moorage: 1
kind: workflow
id: "{{name}}"

steps:
  prepare:
    command: echo "Hello from the first step" > greeting.txt
    # These files are copied to the steps that follow.
    outputs: [greeting.txt]
  report:
    after: [prepare]
    command: find . -name greeting.txt -exec cat {} +

# Resources per task. The fields from here on are defaults for all steps.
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

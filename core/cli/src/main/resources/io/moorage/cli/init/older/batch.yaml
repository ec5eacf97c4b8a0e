# A batch job: Moorage runs its command once per index and records each result.
# Submit it with 'moor run FILE', then see 'moor batch results NAME'. All fields: 'moor fields batch'
id: "{{name}}"

# A shell command. A task succeeds if it exits with 0.
command: |
  echo "Hello from task $MOORAGE_INDEX of $MOORAGE_JOB"

# A number of tasks, or a range of indices such as "10-100:5".
array: 3

# Resources per task. Memory is in MiB.
cpus: 0.1
mem: 64

# The most tasks that run at a time.
#concurrency: 10

# Run on idle resources, at the risk of evictions.
#revocable: true

# Time limit per attempt.
#timeoutSeconds: 600

# Attempts per task, including the first.
#retry: {attempts: 3}

# Environment variables.
#env:
#  LOG_LEVEL: info

# Run the command in a container image instead of on the host.
#container:
#  docker: {image: "alpine:3"}

# Delete the job and its results a day after it finishes.
#forgetAfterSeconds: 86400

# A job: Moorage runs its command once per index and records each result.
# Submit it with 'moor run FILE', then see 'moor batch results NAME'. All fields: 'moor fields job'
moorage: 1
kind: job
id: "{{name}}"

# A shell command. A task succeeds if it exits with 0.
command: |
  echo "Hello from task $MOORAGE_INDEX of $MOORAGE_JOB"

# A number of tasks, or a range of indices such as "10-100:5".
array: 3

# Resources per task.
cpus: 0.1
mem: 64MiB

# The most tasks that run at a time.
#concurrency: 10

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

# Delete the job and its results a day after it finishes.
#forgetAfter: 1d

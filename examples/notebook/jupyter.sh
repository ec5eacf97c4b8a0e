#!/bin/sh
# Serves this directory's notebooks from the cluster. The agents need Jupyter (pip install notebook).
#   moor batch run --workdir examples/notebook --mem 1024 --port 8888 --output notebooks -- sh jupyter.sh
# Open the address that it prints. "File > Shut Down" or Ctrl-C stops the job and brings the directory "notebooks" back.
set -eu

# Other users of the agent can reach its loopback address, so Jupyter needs a token.
JUPYTER_TOKEN=$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')
export JUPYTER_TOKEN HOME="$PWD"
mkdir -p notebooks
[ -e notebooks/hello.ipynb ] || cp hello.ipynb notebooks/
echo "Open http://127.0.0.1:8888/tree?token=$JUPYTER_TOKEN"
exec jupyter notebook --no-browser --allow-root --ip 127.0.0.1 --port "$PORT" --port-retries 0 --log-level WARN notebooks

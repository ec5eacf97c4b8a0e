"""Runs Ray Serve until standard input ends. Each line is an autoscaling configuration to deploy, or {} for no change.
The response is a line with the number of replicas.

Arguments: the weights, the tokenizer, the HTTPS port, the file with the certificate and its key, and the number of CPUs.
"""

import asyncio
import json
import os
import sys
import tempfile

import ray
from ray import serve

weights, tokenizer, port, certificate, cpus = sys.argv[1:]

# Ray prints to standard output too.
responses = os.fdopen(os.dup(1), "w", buffering=1)
os.dup2(2, 1)


class Embedder:
    def __init__(self):
        from model import Model

        self.model = Model(weights, tokenizer)

    async def __call__(self, request):
        # A blocked event loop could neither take a second request nor report its queue.
        return await asyncio.to_thread(self.model.respond, int(request.url.path[1:]))


def deploy(autoscaling):
    """Replaces the application, so that no earlier load affects the new one."""
    serve.delete("default")
    deployment = serve.deployment(Embedder, autoscaling_config=autoscaling, logging_config={"enable_access_log": False})
    serve.run(deployment.bind())


def replicas():
    return sum(serve.status().applications["default"].deployments["Embedder"].replica_states.values())


# The paths of Ray's sockets must be short.
temporary = tempfile.TemporaryDirectory(prefix="ray-", ignore_cleanup_errors=True)
ray.init("local", num_cpus=int(cpus), include_dashboard=False, object_store_memory=100 << 20, _temp_dir=temporary.name)
try:
    serve.start(
        http_options={"host": "127.0.0.1", "port": int(port), "ssl_certfile": certificate, "ssl_keyfile": certificate},
        logging_config={"enable_access_log": False},
    )
    for line in sys.stdin:
        command = json.loads(line)
        if command:
            deploy(command)
        print(replicas(), file=responses)
finally:
    ray.shutdown()
    temporary.cleanup()

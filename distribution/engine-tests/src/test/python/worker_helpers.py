"""Uses a worker's runtime environment agent, dashboard agent and log monitor. The test limits the time."""
import io
import os
import sys
import time

import ray
import requests


@ray.remote(num_cpus=1, runtime_env={"env_vars": {"VARIABLE": "set"}})
class Probe:
    def read(self):
        print("printed by the worker", flush=True)
        return os.environ["VARIABLE"]


def reports_raylet():
    url = os.environ["RAY_API_SERVER_ADDRESS"] + "/nodes?view=summary"
    with open(os.environ["RAY_AUTH_TOKEN_PATH"]) as token:
        summary = requests.get(url, headers={"Authorization": "Bearer " + token.read()}).json()["data"]["summary"]
    workers = [node for node in summary if not node["raylet"]["isHeadNode"]]
    return any("".join(node.get("cmdline", [])[:1]).endswith("/raylet") for node in workers)


sys.stdout = output = io.StringIO()
ray.init()
probe = Probe.remote()
print("variable=" + ray.get(probe.read.remote()))
while "printed by the worker" not in output.getvalue() or not reports_raylet():
    time.sleep(0.5)
print(output.getvalue(), "raylet reported", file=sys.__stdout__)

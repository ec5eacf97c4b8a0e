"""Keeps Ray busy while DIRECTORY has a file 'brake'. Its tasks mark their worker there, and must never fail."""
import os
import pathlib
import sys
import time

import ray

directory = pathlib.Path(sys.argv[1])
ray.init()


@ray.remote(max_retries=0)
def step():
    (directory / os.environ["MESOS_TASK_ID"]).touch()
    time.sleep(2)


pending = [step.remote() for _ in range(6)]
while pending:
    done, pending = ray.wait(pending)
    ray.get(done)
    if (directory / "brake").exists():
        pending.append(step.remote())
print("no task failed")

"""Runs a task that marks its worker in DIRECTORY, and waits while it has a file 'brake'. It may be retried once."""
import os
import pathlib
import sys
import time

import ray

directory = pathlib.Path(sys.argv[1])
ray.init()


@ray.remote(max_retries=1)
def wait():
    (directory / os.environ["MESOS_TASK_ID"]).touch()
    while (directory / "brake").exists():
        time.sleep(0.2)
    return "the task finished"


print(ray.get(wait.remote()))

"""Adds squares from Ray tasks in an actor. Tasks mark their worker in DIRECTORY, and wait while it has a file 'brake'."""
import os
import pathlib
import sys
import time

import ray

count, directory = int(sys.argv[1]), pathlib.Path(sys.argv[2])
ray.init()


@ray.remote
def square(number):
    while (directory / "brake").exists():
        (directory / os.environ["MESOS_TASK_ID"]).touch()
        time.sleep(0.2)
    return number * number


@ray.remote(num_cpus=0, resources={"node:__internal_head__": 0.01})
class Total:
    value = 0

    def add(self, number):
        self.value += number
        return self.value


total = Total.remote()
print("sum=%d" % ray.get([total.add.remote(square.remote(number)) for number in range(count)])[-1])

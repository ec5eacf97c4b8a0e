"""Runs tasks that may not be retried until the file 'stop' exists, and then needs two workers of the new size."""
import itertools
import os
import time

import ray

ray.init()


@ray.remote(max_retries=0)
def square(number):
    time.sleep(8)  # Longer than the worker's stopTimeout.
    return number * number, "{IP} with {CPUS} CPUs".format(**os.environ)


for number in itertools.count():
    result, worker = ray.get(square.remote(number))
    assert result == number * number
    print("computed on", worker, flush=True)
    if os.path.exists("stop"):
        break

ray.get(ray.util.placement_group([{"CPU": 2}] * 2, strategy="STRICT_SPREAD").ready(), timeout=200)
print("finished", flush=True)

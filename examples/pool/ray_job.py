"""240 Ray tasks of one second each."""

import time

import ray


@ray.remote
def work():
    time.sleep(1)
    return 1


print("Ray tasks finished:", sum(ray.get([work.remote() for _ in range(240)])))

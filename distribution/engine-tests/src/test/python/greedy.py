"""Runs tasks that fill their node's memory, beside an actor. The first is greedy only until the file MARK exists."""
import pathlib
import sys
import time

import ray

mark = pathlib.Path(sys.argv[1])
ray.init()


def fill():
    held = []
    # The bound protects a host that does not enforce the limit.
    while len(held) < 400:
        held.append(b"x" * 2**22)
        time.sleep(0.04)
    raise AssertionError("The task was not killed.")


@ray.remote(max_retries=1)
def greedy_once():
    if not mark.exists():
        mark.touch()
        fill()
    return "retried"


@ray.remote(num_cpus=0)
class Neighbour:
    def node(self):
        return ray.get_runtime_context().get_node_id()


worker = next(node["NodeID"] for node in ray.nodes() if node["Resources"].get("CPU"))
pinned = ray.util.scheduling_strategies.NodeAffinitySchedulingStrategy(worker, soft=False)
neighbour = Neighbour.options(scheduling_strategy=pinned).remote()
ray.get(neighbour.node.remote())
outcome = ray.get(greedy_once.remote())
assert ray.get(neighbour.node.remote()) == worker
print(outcome, "beside the actor")
try:
    ray.get(ray.remote(max_retries=0)(fill).remote())
except ray.exceptions.RayError as error:
    # Only Ray's own monitor causes OutOfMemoryError. After a kill by the kernel, it is WorkerCrashedError.
    print("always greedy:", type(error).__name__)

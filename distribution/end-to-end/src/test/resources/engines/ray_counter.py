"""Prints the ID of a detached actor, which it creates unless Ray knows it."""
import ray

ray.init(namespace="test")


@ray.remote(num_cpus=1, max_restarts=-1)
class Counter:
    value = 0

    def add(self):
        self.value += 1
        return self.value


counter = Counter.options(name="counter", lifetime="detached", get_if_exists=True).remote()
print("counter=%d" % ray.get(counter.add.remote()))
print("actor=%s" % counter._actor_id.hex())

"""The work of 'moor bench sharing'. Usage: sharing.py LOG JOB [COUNT]; with a count, runs that many tasks on Ray."""
import sys
import time


def task(log, job):
    start, cpu = time.time(), time.thread_time()
    while time.thread_time() - cpu < 1:
        sum(range(10000))
    with open(log, "a") as out:
        out.write("%s %f %f\n" % (job, start, time.time()))


if len(sys.argv) == 3:
    task(*sys.argv[1:])
else:
    import ray

    ray.init()
    remote = ray.remote(task)
    ray.get([remote.remote(*sys.argv[1:3]) for _ in range(int(sys.argv[3]))])

"""The work of 'moor bench sharing'. Usage: sharing.py LOG JOB [COUNT [local]]; a count alone runs that many tasks on Ray.

Each task uses one CPU second. In the job -1, tasks instead wait for each other, so that COUNT workers must be up.
"""
import sys
import time


def task(log, job):
    start, cpu = time.time(), time.thread_time()
    while time.thread_time() - cpu < 1:
        sum(range(10000))
    with open(log, "a") as out:
        out.write("%s %f %f\n" % (job, start, time.time()))


def meet(log, count):
    with open(log, "a") as out:
        out.write("-1 %f %f\n" % (time.time(), time.time()))
    while len(open(log).readlines()) < count:
        time.sleep(0.1)


if len(sys.argv) == 3:
    task(*sys.argv[1:])
elif len(sys.argv) == 5:
    meet(sys.argv[1], int(sys.argv[3]))
else:
    import ray

    ray.init()
    log, job, count = sys.argv[1], sys.argv[2], int(sys.argv[3])
    remote, argument = (ray.remote(meet), count) if job == "-1" else (ray.remote(task), job)
    ray.get([remote.remote(log, argument) for _ in range(count)])

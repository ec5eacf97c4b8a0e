"""Runs N empty tasks in HyperQueue and prints the nanoseconds from submission to completion."""

import os
import sys
import time

from hyperqueue import Job, LocalCluster
from hyperqueue.cluster import WorkerConfig


def run(tasks: int, slots: int) -> int:
    with LocalCluster(os.getcwd(), WorkerConfig(cores=slots)) as cluster:
        client = cluster.client()
        job = Job()
        for _ in range(tasks):
            job.program(["sh", "-c", "true"])
        start = time.monotonic_ns()
        client.wait_for_jobs([client.submit(job)])
        return time.monotonic_ns() - start


print(run(int(sys.argv[1]), int(sys.argv[2])))

"""60 Spark tasks of one second each."""

import time

from pyspark import SparkContext


def work(_):
    time.sleep(1)
    return 1


with SparkContext(appName="pool") as context:
    print("Spark tasks finished:", context.range(60, numSlices=60).map(work).sum())

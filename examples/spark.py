"""A small Spark job with a shuffle. See docs/workloads/spark.md."""

from operator import add

from pyspark import SparkContext

with SparkContext(appName="sums") as context:
    sums = context.range(1000, numSlices=2).map(lambda n: (n % 3, n)).reduceByKey(add)
    print("Sums by remainder:", sorted(sums.collect()))

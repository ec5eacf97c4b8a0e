"""A Spark application that runs the jobs named in the files job-1, job-2, ... and prints their results."""

import itertools
import operator
import os
import pathlib
import time

from pyspark import SparkContext, SparkFiles, TaskContext
from pyspark.sql import SparkSession

context = SparkContext()
directory = pathlib.Path.cwd()


def await_file(name):
    while not (directory / name).exists():
        time.sleep(0.01)
    return directory / name


def sums_by_remainder(partitions):
    pairs = context.range(1000, numSlices=partitions).map(lambda n: (n % 3, n))
    return pairs.reduceByKey(operator.add)


def shuffle():
    return sorted(sums_by_remainder(2).collect())


def wait_at(gate):
    (directory / f"{gate}-{TaskContext.get().partitionId()}.reached").touch()
    (directory / f"{gate}.reached").touch()
    await_file(f"{gate}.open")


def gated_shuffle(gate, partitions):
    """Holds the reduce stage until the test opens the gate."""

    def wait(rows):
        wait_at(gate)
        return rows

    return sorted(sums_by_remainder(int(partitions)).mapPartitions(wait).collect())


def meet(gate):
    """Holds two tasks at the gate, and returns their attempt numbers."""

    def wait(_):
        wait_at(gate)
        return TaskContext.get().attemptNumber()

    return context.range(2, numSlices=2).map(wait).collect()


def checkpoint():
    """Stores one block on each of two executors, which only two simultaneous tasks can do."""

    def rendezvous(index, rows):
        (directory / f"checkpoint-{index}").touch()
        await_file(f"checkpoint-{1 - index}")
        return rows

    global stored
    stored = context.range(1000, numSlices=2).mapPartitionsWithIndex(rendezvous)
    # Unless it is cached, PySpark merges this step into the next one and stores nothing.
    stored.cache()
    stored.localCheckpoint()
    stored.count()
    return stored.isCheckpointed()


def kill_executor(executor):
    return context._jsc.sc().killExecutor(executor)


def read_checkpoint():
    return stored.sum()


def query(text):
    return sorted(tuple(row) for row in SparkSession.builder.getOrCreate().sql(text).collect())


def sql():
    return query("SELECT id % 3, sum(id) FROM range(1000) GROUP BY 1")


def streaming():
    """Counts words over two micro-batches."""
    source = directory / "words"
    source.mkdir()
    (source / "1").write_text("a\nb\na\n")
    (source / "2").write_text("b\na\n")
    words = SparkSession.builder.getOrCreate().readStream.option("maxFilesPerTrigger", 1).text(str(source))
    sink = words.groupBy("value").count().writeStream.format("memory").queryName("counts").outputMode("complete")
    sink = sink.option("checkpointLocation", str(directory / "checkpoint"))
    sink.trigger(availableNow=True).start().awaitTermination()
    return query("SELECT * FROM counts")


def session_leader():
    """Returns the program that leads the session of a Python worker."""

    def look(_):
        return pathlib.Path(f"/proc/{os.getsid(0)}/comm").read_text().strip()

    return context.range(1, numSlices=1).map(look).first()


def on_executor(*command):
    """Runs a command through the JVM API, so that the executor needs no Python."""
    return list(context._jsc.parallelize([], 1).pipe(" ".join(command)).collect())


def service(name):
    """Py4J cannot call a method of Spark 4.3's SparkEnv, because one of its signatures needs a missing class."""
    return context._jvm.org.apache.commons.lang3.reflect.FieldUtils.readField(context._jsc.sc().env(), name, True)


def publish():
    """Puts a file on the file server and a block into each block manager, and returns their addresses."""
    global cached, broadcast
    spark = context._jvm.org.apache.spark
    (directory / "private.txt").write_text("payroll")
    context.addFile(str(directory / "private.txt"))
    cached = context._jsc.parallelize(["payroll"], 1).cache()
    cached.count()
    broadcast = context._jsc.broadcast("payroll")

    def locate(block):
        holder = service("blockManager").master().getLocations(spark.storage.BlockId.apply(block)).head()
        return f"{holder.host()}:{holder.port()}:{holder.executorId()}:{block}"

    driver = context.getConf().get("spark.driver.host") + ":" + context.getConf().get("spark.driver.port")
    blocks = [locate(f"broadcast_{broadcast.id()}_piece0"), locate(f"rdd_{cached.id()}_0")]
    return " ".join([driver, *blocks, context.uiWebUrl or "none"])


def read_published():
    return context.range(1, numSlices=1).map(lambda _: open(SparkFiles.get("private.txt")).read()).collect()


def setting(key):
    return context.getConf().get(key)


def save_secret():
    (directory / "secret").write_text(service("securityManager").getSecretKey())


def large_shuffle(rows):
    return query(f"SELECT count(DISTINCT id % 100000) FROM range(0, {rows}, 1, 8)")


for number in itertools.count(1):
    job, *arguments = await_file(f"job-{number}").read_text().split()
    if job == "stop":
        break
    print(f"result: {globals()[job](*arguments)}", flush=True)
context.stop()

"""Copies the Kafka topic 'numbers' to files. The argument is a directory that all hosts share."""

import os
import sys
import threading
import time

from pyspark.sql import SparkSession

directory = sys.argv[1]


def report_life():
    """Appends to a file that all drivers share. The parent of this process is the driver's JVM."""
    line = f"{os.environ['MOORAGE_HOST_IP']} {os.getppid()}\n"
    with open(f"{directory}/alive", "a", buffering=1) as alive:
        while True:
            alive.write(line)
            time.sleep(0.2)


threading.Thread(target=report_life, daemon=True).start()
source = SparkSession.builder.getOrCreate().readStream.format("kafka")
source = source.option("kafka.bootstrap.servers", "kafka.moorage:9092")
numbers = source.option("subscribe", "numbers").option("startingOffsets", "earliest").load()
sink = numbers.selectExpr("CAST(value AS STRING)").writeStream.format("text").trigger(processingTime="3 seconds")
sink.option("checkpointLocation", f"{directory}/checkpoint").start(f"{directory}/output").awaitTermination()

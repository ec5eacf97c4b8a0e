"""A driver for cluster mode: DIRECTORY ARGUMENT... It holds a job until the file 'open' is in the directory."""

import json
import os
import pathlib
import sys
import time

from pyspark import SparkContext

directory = pathlib.Path(sys.argv[1])

with SparkContext() as context:
    application = context.applicationId

    def wait(n):
        (directory / f"{application}.reached").touch()
        while not (directory / "open").exists():
            time.sleep(0.01)
        return n

    # The parent of this process is the driver's JVM.
    (directory / f"{application}.pid").write_text(str(os.getppid()))
    total = context.range(1000, numSlices=1).map(wait).sum()
    result = {
        "sum": total,
        "arguments": sys.argv[2:],
        "note": context.getConf().get("spark.test.note"),
        "java": context._jvm.System.getProperty("java.home"),
    }
    print("result:", json.dumps(result), flush=True)

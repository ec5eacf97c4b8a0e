"""Works on scattered data, which Dask cannot recompute, until the file 'stop' exists. It then keeps holding the data."""
import itertools
import os
import time

from distributed import Client


def total(numbers, factor):
    time.sleep(8)  # Longer than the worker's stopTimeout.
    return sum(numbers) * factor, "{IP} with {CPUS} CPUs".format(**os.environ)


client = Client()
[data] = client.scatter([list(range(1000))], timeout=200)
for factor in itertools.count():
    result, worker = client.submit(total, data, factor).result(timeout=200)
    assert result == 499500 * factor
    print("computed on", worker, flush=True)
    if os.path.exists("stop"):
        break

print("finished", flush=True)
time.sleep(600)

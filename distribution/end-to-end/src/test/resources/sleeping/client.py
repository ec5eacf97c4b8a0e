"""Usage: client.py SEED SCHEME ADDRESS STOP_FILE. Sends bursts of POST requests to random models, and repeats none.

An empty ADDRESS selects the services' names. Prints a line for each burst, and exits with 1 at the first wrong response.
"""
import concurrent.futures
import http.client
import os
import random
import socket
import ssl
import sys
import time

seed, scheme, address, stop_file = sys.argv[1:]
BURST = 40
DEADLINE = time.monotonic() + 1800


def call(model):
    name = f"m{model}.localhost"
    host, port = address.split(":") if address else (f"m{model}.shop.moorage", 8080)
    plain = socket.create_connection((host, int(port)), timeout=200)
    connection = http.client.HTTPConnection(name)
    connection.sock = context.wrap_socket(plain, server_hostname=name) if context else plain
    connection.request("POST", "/predict", "text")
    response = connection.getresponse()
    body = response.read().decode()
    connection.close()
    if response.status != 200 or not body.endswith(f" m{model}"):
        raise AssertionError(f"{name}: {response.status} {body}")
    return body


context = ssl.create_default_context(cafile="cert.pem") if scheme == "https" else None
choices = random.Random(seed)
with concurrent.futures.ThreadPoolExecutor(6) as pool:
    while not os.path.exists(stop_file) and time.monotonic() < DEADLINE:
        answers = list(pool.map(call, [choices.randrange(10)] * BURST))
        print(f"ok {len(answers)} {sorted(set(answers))}", flush=True)
print("stopped")

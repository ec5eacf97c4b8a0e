"""Prints the results of calls on one connection, and exits at the first failure."""

import sys
import time

import grpc

channel = grpc.insecure_channel(sys.argv[1], [("grpc.default_authority", "api.localhost")])
while True:
    print(channel.unary_unary("/Api/Get")(b"", timeout=60)[2:].decode(), flush=True)
    time.sleep(0.02)

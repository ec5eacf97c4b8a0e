#!/usr/bin/python3 -SI
"""The programs of the provider `command` for FileCloud. The name of the link selects create, list or delete."""
import json
import os
import sys
import time

cloud, program = os.path.split(sys.argv[0])
request = json.load(sys.stdin)


def has(name):
    return os.path.exists(f"{cloud}/{name}")


def append(name, line):
    with open(f"{cloud}/{name}", "a") as file:
        print(line, file=file)


def fail(code, message):
    print(message, file=sys.stderr)
    sys.exit(code)


def path(state):
    return f"{cloud}/{state}/{request['pool']}.{request['id']}"


def reply():
    """An unreliable cloud responds late, and loses its first reply and a quarter of the others."""
    if has("unreliable"):
        time.sleep(1)
        with open(f"{cloud}/calls") as calls:
            first = "lost" not in calls.read()
        if first or os.urandom(1)[0] < 64:
            append("calls", "lost")
            fail(1, "The connection was reset.")


def create():
    if os.path.exists(path("running")) or os.path.exists(path("ended")):
        return
    if has("sold-out"):
        fail(10, "Sold out.")
    with open(path("running"), "w") as file:
        file.write(request.get("startupScript", ""))
    if has("boot"):
        os.system(f"setsid {cloud}/boot {path('running')} </dev/null >{cloud}/boot.log 2>&1 &")
    reply()


def delete():
    if os.path.exists(path("running")):
        if has("halt"):
            os.system(f"{cloud}/halt")
        os.rename(path("running"), path("ended"))
    reply()


def list_machines():
    lag = 2 if has("unreliable") else 0
    machines = []
    for entry in os.scandir(f"{cloud}/running"):
        pool, machine = entry.name.split(".")
        if pool == request["pool"] and entry.stat().st_mtime <= time.time() - lag:
            state = "interrupted" if has(f"notices/{machine}") else "running"
            machines.append({"id": machine, "providerId": entry.name, "state": state})
    print(json.dumps(machines))


if program != "list":
    append("calls", program)
if has(f"deny-{program}"):
    fail(12, f"The permission 'machines.{program}' is missing.")
{"create": create, "list": list_machines, "delete": delete}[program]()

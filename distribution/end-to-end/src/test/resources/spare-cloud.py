#!/usr/bin/python3
"""The programs of the provider `command` for SpareCloud. The name of the link selects create, list or delete."""
import fcntl
import json
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path

NO_CAPACITY = 10

cloud = Path(sys.argv[0]).parent
request = json.load(sys.stdin)
hosts = json.loads((cloud / "hosts.json").read_text())
lock = open(cloud / "lock", "w")
fcntl.flock(lock, fcntl.LOCK_EX)
machines = {path.stem: json.loads(path.read_text()) for path in cloud.glob("machines/*.json")}


def save(machine):
    draft = cloud / "draft"
    draft.write_text(json.dumps(machine))
    draft.rename(cloud / "machines" / (machine["id"] + ".json"))


def in_pool(machine):
    return all(machine["request"][tag] == request[tag] for tag in ("cluster", "pool"))


def report(machine):
    interrupted = machine["state"] == "running" and (cloud / "notices" / machine["id"]).exists()
    return {"id": machine["id"], "providerId": machine["host"], "state": "interrupted" if interrupted else machine["state"]}


def create():
    if request["id"] in machines:
        return
    used = {machine["host"] for machine in machines.values() if machine["state"] == "running"}
    name = next((name for name in hosts if name not in used), None)
    if name is None:
        sys.exit(NO_CAPACITY)
    host = hosts[name]
    home = cloud / "disks" / request["id"]
    shutil.copytree(cloud / "image", home)
    save({"id": request["id"], "host": name, "address": host["address"], "state": "running", "request": request})
    command = ["nsenter", "--net=" + host["namespace"], "moor", "agent", *request["agentArguments"]]
    command += ["--ip", host["address"], "--hostname", name, "--data", str(home / "data")]
    subprocess.Popen(command, cwd=home, env={**host["environment"], "HOME": str(home)}, start_new_session=True,
                     stdin=subprocess.DEVNULL, stdout=open(home / "moor.log", "w"), stderr=subprocess.STDOUT)


def delete():
    machine = machines.get(request["id"])
    if machine is None or machine["state"] != "running" or not in_pool(machine):
        return
    namespace = Path(hosts[machine["host"]]["namespace"]).name
    for pid in subprocess.check_output(["ip", "netns", "pids", namespace]).split():
        try:
            os.kill(int(pid), signal.SIGKILL)
        except ProcessLookupError:
            pass
    save({**machine, "state": "terminated"})


def list_machines():
    print(json.dumps([report(machine) for machine in machines.values() if in_pool(machine)]))


os.environ["PATH"] = next(iter(hosts.values()))["environment"]["PATH"]
{"create": create, "list": list_machines, "delete": delete}[Path(sys.argv[0]).name]()

#!/usr/bin/env python3
"""A custom executor that runs its task's command, reports the result and stays until it is shut down."""
import base64
import json
import os
import subprocess
import sys
import urllib.request
import uuid


def call(kind, content):
    body = {name + "_id": {"value": os.environ["MESOS_%s_ID" % name.upper()]} for name in ("framework", "executor")}
    body.update({"type": kind, kind.lower(): content})
    url = "http://%s/api/v1/executor" % os.environ["MESOS_AGENT_ENDPOINT"]
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json"})
    return urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request)


stream = call("SUBSCRIBE", {})
for length in stream:
    event = json.loads(stream.read(int(length)))
    if event["type"] == "LAUNCH":
        task = event["launch"]["task"]
        command = sys.argv[1:] or base64.b64decode(task["data"]).decode().split("|")[1].split()
        state = "TASK_FAILED" if subprocess.call(command) else "TASK_FINISHED"
        status = {"task_id": task["task_id"], "state": state, "source": "SOURCE_EXECUTOR"}
        call("UPDATE", {"status": dict(status, uuid=base64.b64encode(uuid.uuid4().bytes).decode())})
    elif event["type"] == "SHUTDOWN":
        open(command[-1] + ".shutdown", "w").close()
        break

"""The custom executor that the recording scheduler-12-custom-executor launches."""
import base64
import json
import os
import urllib.request
import uuid


def encoded(data):
    return base64.b64encode(data).decode()


def call(kind, content):
    body = {
        "framework_id": {"value": os.environ["MESOS_FRAMEWORK_ID"]},
        "executor_id": {"value": os.environ["MESOS_EXECUTOR_ID"]},
        "type": kind,
        kind.lower(): content,
    }
    url = "http://%s/api/v1/executor" % os.environ["MESOS_AGENT_ENDPOINT"]
    headers = {"Content-Type": "application/json"}
    return urllib.request.urlopen(urllib.request.Request(url, json.dumps(body).encode(), headers))


def update(task, state, **status):
    status.update(task_id=task, state=state, source="SOURCE_EXECUTOR", uuid=encoded(uuid.uuid4().bytes))
    call("UPDATE", {"status": status})


tasks = []
stream = call("SUBSCRIBE", {})
for length in stream:
    event = json.loads(stream.read(int(length)))
    if event["type"] == "LAUNCH":
        tasks.append(event["launch"]["task"]["task_id"])
        update(tasks[-1], "TASK_STARTING")
        update(tasks[-1], "TASK_RUNNING", message="running in python", data=encoded(b"payload"))
    elif event["type"] == "MESSAGE":
        call("MESSAGE", {"data": encoded(b"pong")})
    elif event["type"] == "KILL":
        tasks.remove(event["kill"]["task_id"])
        update(event["kill"]["task_id"], "TASK_KILLED", message="killed on request")
    elif event["type"] == "SHUTDOWN":
        for task in tasks:
            update(task, "TASK_KILLED", message="shutdown")
        break

#!/usr/bin/python3
"""The custom executor of SoakExecutors. It records its task in a RunLog, and reconnects when its agent restarts."""
import base64
import http.client
import json
import os
import sys
import threading
import time
import urllib.request
import uuid

WORK_SECONDS = 8
DISCONNECTED = (OSError, ValueError, http.client.HTTPException)

runs, job = sys.argv[1:]
lock = threading.Lock()
unacknowledged_tasks = []
unacknowledged_updates = {}


def call(kind, content):
    body = {name + "_id": {"value": os.environ["MESOS_%s_ID" % name.upper()]} for name in ("framework", "executor")}
    body.update({"type": kind, kind.lower(): content})
    url = "http://%s/api/v1/executor" % os.environ["MESOS_AGENT_ENDPOINT"]
    token = os.environ["MESOS_EXECUTOR_AUTHENTICATION_TOKEN"]
    headers = {"Content-Type": "application/json", "Authorization": "Bearer " + token}
    return urllib.request.urlopen(urllib.request.Request(url, json.dumps(body).encode(), headers))


def report(task, state):
    key = base64.b64encode(uuid.uuid4().bytes).decode()
    update = {"status": {"task_id": task["task_id"], "state": state, "source": "SOURCE_EXECUTOR", "uuid": key}}
    with lock:
        unacknowledged_updates[key] = update
        try:
            call("UPDATE", update).close()
        except DISCONNECTED as error:
            print("The next subscription will repeat %s: %s" % (state, error), flush=True)


def work(task):
    with open(runs, "a") as log:
        print(job + "/0", task["task_id"]["value"], os.environ["MOORAGE_HOST_IP"], file=log)
    report(task, "TASK_RUNNING")
    time.sleep(WORK_SECONDS)
    report(task, "TASK_FINISHED")


def handle(event):
    if event["type"] == "LAUNCH":
        unacknowledged_tasks.append(event["launch"]["task"])
        threading.Thread(target=work, args=[event["launch"]["task"]], daemon=True).start()
    elif event["type"] == "ACKNOWLEDGED":
        unacknowledged_tasks.clear()
        unacknowledged_updates.pop(event["acknowledged"]["uuid"], None)
    elif event["type"] == "SHUTDOWN":
        sys.exit()


while True:
    try:
        with lock:
            updates = list(unacknowledged_updates.values())
            stream = call("SUBSCRIBE", {"unacknowledged_tasks": unacknowledged_tasks, "unacknowledged_updates": updates})
        for length in stream:
            handle(json.loads(stream.read(int(length))))
    except DISCONNECTED as error:
        print("Disconnected:", error, flush=True)
    time.sleep(1)

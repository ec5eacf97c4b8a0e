"""Runs 'ray start' and a watcher, which uses the same interface as Ray's own autoscaler.

Importing Ray takes most of a CPU second, so one forked watcher serves all hooks, through the files in WATCH.
"""
import collections
import contextlib
import fcntl
import os
import signal
import socket
import sys
import threading
import time
import traceback
from os import environ as env
from pathlib import Path

import helpers
import ray
from ray._raylet import GcsClient
from ray.core.generated import autoscaler_pb2 as pb
from ray.exceptions import RayError

DEMAND_MAX = 100
WATCH = Path("watch")
# A shorter pause between two leases does not make a worker idle.
IDLE_MILLIS_MIN = 100


def reachable(host, port):
    try:
        socket.create_connection((host, int(port)), 5).close()
        return True
    except OSError:
        return False


def await_port(host, port):
    while not reachable(host, port):
        time.sleep(0.1)


def cluster_state(gcs, timeout):
    return pb.GetClusterResourceStateReply.FromString(gcs.get_cluster_resource_state(timeout)).cluster_resource_state


def states(gcs, interval):
    while True:
        yield cluster_state(gcs, 60)
        time.sleep(interval)


def live(state):
    return [node for node in state.node_states if node.status != pb.NodeStatus.DEAD]


def this_node(state):
    return next((node for node in live(state) if node.instance_id == env["MESOS_TASK_ID"]), None)


def expand(counted):
    return [[entry.request] for entry in counted for _ in range(min(entry.count, 1000))]


def requested(state):
    """Returns the capacity that ray.autoscaler.sdk.request_resources asked for."""
    fields = pb.ClusterResourceConstraint.DESCRIPTOR.fields_by_name
    field = "resource_requests" if "resource_requests" in fields else "min_bundles"  # Its name in Ray 2.40.
    return [group for entry in state.cluster_resource_constraints for group in expand(getattr(entry, field))]


def constrained(group, kind):
    return any(rule.HasField(kind) for request in group for rule in request.placement_constraints)


def worker_size():
    """Returns a new worker's CPUs, GPUs and MiB. The head's variables are from its launch, so the file has priority."""
    values = dict(env)
    with contextlib.suppress(KeyError, FileNotFoundError):
        values.update(line.split("=", 1) for line in Path(env["ENGINE_UPDATES"]).read_text().splitlines())
    return [int(values.get("WORKER_" + name, env[name])) for name in ("CPUS", "GPUS", "MEM")]


def missing_workers(groups, capacities):
    """Packs groups of requests first-fit, and counts the workers to add. Requests that fit no worker are ignored."""
    cpus, gpus, mem = worker_size()
    worker = {"CPU": cpus, "GPU": gpus, "memory": mem * 2**20 * 0.7}  # The object store has the rest by default.
    nodes = [collections.Counter(dict(capacity)) for capacity in capacities]
    for group in groups:
        bundles = [collections.Counter(dict(request.resources_bundle)) for request in group]
        if constrained(group, "affinity"):
            bundles = [sum(bundles, collections.Counter())]
        excluded = set()
        for bundle in bundles:
            spare = [collections.Counter(worker)] if len(nodes) - len(capacities) < DEMAND_MAX else []
            for index, free in enumerate(nodes + spare):
                if index not in excluded and all(free[name] >= amount - 1e-6 for name, amount in bundle.items()):
                    free.subtract(bundle)
                    nodes[index : index + 1] = [free]
                    if constrained(group, "anti_affinity"):
                        excluded.add(index)
                    break
    return len(nodes) - len(capacities)


def demand(gcs):
    """Reports the number of workers that Ray needs, or 0 if it needs no more than it has."""
    for state in states(gcs, 0.25):
        usable = [node for node in live(state) if node.status != pb.NodeStatus.DRAINING]
        pending = expand(state.pending_resource_requests)
        pending += [gang.requests for gang in state.pending_gang_resource_requests]
        missing = max(
            missing_workers(pending, [node.available_resources for node in usable]),
            missing_workers(requested(state), [node.total_resources for node in usable]),
        )
        yield "demand %d" % (missing and missing + sum(node.ray_node_type_name == "worker" for node in usable))


def has_actors():
    from ray._private.internal_api import node_stats

    workers = node_stats(env["IP"], env["PORT_NODE"], include_memory_info=False).core_workers_stats
    return any(worker.actor_id.strip(b"\xff") for worker in workers)  # The nil ID has all bits set.


def activity(gcs):
    """Reports what an added worker does, and returns once it has left the cluster because it was idle for long."""
    elastic = env["ELASTIC"] == "true"
    for state in states(gcs, 0.5 if elastic else 1):
        node = this_node(state) or sys.exit("This node is no longer part of the Ray cluster.")
        if not elastic:
            continue
        # Only nodes with lower IDs count, so that two idle nodes never rely on each other.
        others = [other.total_resources for other in live(state) if other.node_id < node.node_id]
        if any(label.startswith("_PG_") for label in node.dynamic_labels):
            yield "pinned"
        elif node.idle_duration_ms < IDLE_MILLIS_MIN or missing_workers(requested(state), others):
            with contextlib.suppress(Exception):  # An overloaded raylet may not respond; the last report then stands.
                yield "pinned" if has_actors() else "busy"
        elif node.idle_duration_ms <= 1000 * float(env["IDLE_SECONDS"]):
            yield "idle"
        # Ray rejects this drain if work has arrived meanwhile.
        elif gcs.drain_node(node.node_id.hex(), pb.DRAIN_NODE_REASON_IDLE_TERMINATION, "idle", 0)[0]:
            return


def monitor(gcs):
    """Passes changed reports to the monitor hook, which ends when the pipe is closed."""
    with contextlib.suppress(BrokenPipeError), open(WATCH / "reports", "w") as pipe:
        last = None
        try:
            for report in demand(gcs) if env["COMPONENT"] == "head" else activity(gcs):
                if report != last:
                    print(report, file=pipe, flush=True)
                    last = report
            (WATCH / "retired").touch()
        except SystemExit as cause:
            print(cause, file=sys.stderr, flush=True)


def drain(gcs, node):
    """Returns when the node has finished its tasks and left, or the head is gone. Ray sends it no new tasks."""
    draining = False
    while reachable(env["HEAD_IP"], env["HEAD_PORT_GCS"]):
        with contextlib.suppress(RayError):
            # If the node must stop early, Ray retries its tasks without counting an attempt.
            deadline = int(time.time() * 1000)
            reason = pb.DRAIN_NODE_REASON_PREEMPTION
            draining = draining or gcs.drain_node(node.node_id.hex(), reason, "stopped by Moorage", deadline)[0]
            if not this_node(cluster_state(gcs, 2)):
                return
        time.sleep(0.1)


def watch():
    lock = open(WATCH / "lock", "w")
    fcntl.flock(lock, fcntl.LOCK_EX)  # The stop hook waits for it.
    await_port(env["HEAD_IP"], env["HEAD_PORT_DASHBOARD"])
    await_port(env["IP"], env["PORT_AGENT"])
    node = None
    while not node:  # The supervisor limits the wait.
        with contextlib.suppress(RayError):
            gcs = GcsClient(address="%s:%s" % (env["HEAD_IP"], env["HEAD_PORT_GCS"]))
            node = next(filter(None, map(this_node, states(gcs, 0.1))))
    (WATCH / "ready").touch()
    threading.Thread(target=monitor, args=(gcs,), daemon=True).start()
    while not (WATCH / "leave").exists():
        time.sleep(0.1)
    drain(gcs, node)
    os.killpg(0, signal.SIGKILL)  # Only helper processes remain, and they take seconds to exit.


def use_own_directory():
    """Before 2.55, a worker ignores --temp-dir and asks for the head's, which names a process on the head's host."""
    from ray._private import utils

    get = utils.internal_kv_get_with_retry

    def get_own(client, key, *args, **options):
        value = get(client, key, *args, **options)
        return os.fsencode(env["RAY_TMPDIR"] + "/tmp") if key == "temp_dir" and value.startswith(b"/proc/") else value

    utils.internal_kv_get_with_retry = get_own


def start():
    """Runs 'ray start' with this script's arguments."""
    if env["COMPONENT"] != "head":
        helpers.fork(WATCH)
    from ray.scripts import scripts

    if env["COMPONENT"] != "head":
        await_port(env["HEAD_IP"], env["HEAD_PORT_DASHBOARD"])
        if [int(part) for part in ray.__version__.split(".")[:2]] < [2, 55]:
            use_own_directory()
        if env["IP"] == "127.0.0.1":
            # The setting that keeps Ray on loopback (see bin/run) also makes this command refuse to start a worker.
            scripts.ray_constants.ENABLE_RAY_CLUSTER = True
            scripts.services.get_node_ip_address = lambda address=None: env["IP"]
    scripts.main()


WATCH.mkdir()
os.mkfifo(WATCH / "reports")
if os.fork():
    start()
else:
    try:
        watch()
    except Exception:
        traceback.print_exc()
        os.kill(os.getppid(), signal.SIGTERM)

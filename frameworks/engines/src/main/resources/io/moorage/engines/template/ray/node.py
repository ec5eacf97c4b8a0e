"""The hooks of a Ray node. They use the same interface as Ray's own autoscaler."""
import collections
import socket
import sys
import time
from os import environ as env

from ray._raylet import GcsClient
from ray.core.generated import autoscaler_pb2 as pb

DEMAND_MAX = 100


def await_port(host, port):
    while True:
        try:
            return socket.create_connection((host, int(port)), 5).close()
        except OSError:
            time.sleep(0.1)


def states(gcs, interval):
    while True:
        yield pb.GetClusterResourceStateReply.FromString(gcs.get_cluster_resource_state(60)).cluster_resource_state
        time.sleep(interval)


def live(state):
    return [node for node in state.node_states if node.status != pb.NodeStatus.DEAD]


def this_node(state):
    return next((node for node in live(state) if node.instance_id == env["MESOS_TASK_ID"]), None)


def expand(counted):
    return [[entry.request] for entry in counted for _ in range(min(entry.count, 1000))]


def requested(state):
    """Returns the capacity that ray.autoscaler.sdk.request_resources asked for."""
    return [group for entry in state.cluster_resource_constraints for group in expand(entry.resource_requests)]


def constrained(group, kind):
    return any(rule.HasField(kind) for request in group for rule in request.placement_constraints)


def missing_workers(groups, capacities):
    """Packs groups of requests first-fit, and counts the workers to add. Requests that fit no worker are ignored."""
    cpus, gpus, mem = (int(env.get("WORKER_" + name, env[name])) for name in ("CPUS", "GPUS", "MEM"))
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


def ready(gcs):
    next(state for state in states(gcs, 0.1) if this_node(state))


def demand(gcs):
    """Prints the number of workers that Ray needs, or 0 if it needs no more than it has."""
    printed = 0
    for state in states(gcs, 1):
        nodes = live(state)
        pending = expand(state.pending_resource_requests)
        pending += [gang.requests for gang in state.pending_gang_resource_requests]
        missing = max(
            missing_workers(pending, [node.available_resources for node in nodes]),
            missing_workers(requested(state), [node.total_resources for node in nodes]),
        )
        wanted = missing and missing + sum(node.ray_node_type_name == "worker" for node in nodes)
        if wanted != printed:
            print("demand", wanted, flush=True)
            printed = wanted


def retire(gcs):
    """Returns once an elastic worker has left the cluster. Ray rejects the drain if work has arrived meanwhile."""
    for state in states(gcs, 1):
        node = this_node(state) or sys.exit("This node is no longer part of the Ray cluster.")
        if env["ELASTIC"] == "true" and node.idle_duration_ms > 1000 * float(env["IDLE_SECONDS"]):
            # Only nodes with lower IDs count, so that two idle nodes never rely on each other.
            others = [other.total_resources for other in live(state) if other.node_id < node.node_id]
            if not missing_workers(requested(state), others):
                if gcs.drain_node(node.node_id.hex(), pb.DRAIN_NODE_REASON_IDLE_TERMINATION, "idle", 0)[0]:
                    return


def start():
    """Runs 'ray start' with this script's arguments."""
    from ray.scripts import scripts

    if env["COMPONENT"] != "head":
        await_port(env["HEAD_IP"], env["HEAD_PORT_DASHBOARD"])
        if env["IP"] == "127.0.0.1":
            # The setting that keeps Ray on loopback (see bin/run) also makes this command refuse to start a worker.
            scripts.ray_constants.ENABLE_RAY_CLUSTER = True
            scripts.services.get_node_ip_address = lambda address=None: env["IP"]
    scripts.main()


if sys.argv[1] == "start":
    start()
else:
    await_port(env["HEAD_IP"], env["HEAD_PORT_DASHBOARD"])
    await_port(env["IP"], env["PORT_AGENT"])
    {"ready": ready, "demand": demand, "retire": retire}[sys.argv[1]](GcsClient(address=env["RAY_ADDRESS"]))

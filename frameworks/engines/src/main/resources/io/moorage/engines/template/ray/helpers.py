"""Runs a worker's three Python helpers in forks of this process, so that Ray and its libraries are imported only once.

Ray starts a small stand-in for each helper. The fork takes the stand-in's arguments, environment and input, and the
stand-in ends with the fork. A helper whose command is not recognized starts as usual.
"""
import os
import runpy
import sys
import traceback
from pathlib import Path

SCRIPTS = {"logs": "/_private/log_monitor.py", "dashboard": "/dashboard/agent.py", "env": "/runtime_env/agent/main.py"}
STAND_IN = 'echo $$ >"$0.pid"; cat "$0.alive"; exit 1\n'


def proc_list(pid, name):
    return [os.fsdecode(item) for item in Path("/proc", pid, name).read_bytes().split(b"\0")[:-1]]


def serve(stand_in):
    import psutil

    pid = stand_in.with_suffix(".pid").read_text().strip()
    with open(stand_in.with_suffix(".alive"), "w"):
        os.dup2(os.open("/proc/%s/fd/0" % pid, os.O_RDONLY), 0)  # The agents exit when the raylet closes this pipe.
        os.environ.update(item.split("=", 1) for item in proc_list(pid, "environ"))
        # The dashboard agent finds the raylet as its parent.
        parent = psutil.Process.parent
        psutil.Process.parent = lambda self: parent(psutil.Process(int(pid)) if self.pid == os.getpid() else self)
        sys.argv = proc_list(pid, "cmdline")[2:]
        sys.path[0] = os.path.dirname(sys.argv[0])
        runpy.run_path(sys.argv[0], run_name="__main__")


def fork(directory):
    """Forks the helpers and makes Ray start their stand-ins. Call it before Ray has started any thread."""
    import ray.dashboard.optional_deps  # noqa: F401
    from ray._private import services

    for name in SCRIPTS:
        stand_in = directory / name
        stand_in.write_text(STAND_IN)
        os.mkfifo(stand_in.with_suffix(".pid"))
        os.mkfifo(stand_in.with_suffix(".alive"))
        if not os.fork():
            try:
                serve(stand_in)
            except Exception:
                traceback.print_exc()
            finally:
                os._exit(1)

    def replace(command):
        for name, script in SCRIPTS.items():
            if len(command) > 2 and command[:2] == [sys.executable, "-u"] and command[2].endswith(script):
                return ["/bin/sh", str(directory / name), *command[2:]]
        return command

    # Ray starts the log monitor itself, and passes the agents' commands to the raylet as text.
    start, to_text = services.start_ray_process, services.subprocess.list2cmdline
    services.start_ray_process = lambda command, *args, **options: start(replace(command), *args, **options)
    services.subprocess.list2cmdline = lambda command: to_text(replace(command))

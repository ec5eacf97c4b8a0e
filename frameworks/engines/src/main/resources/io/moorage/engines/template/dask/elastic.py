"""A preload script that connects Dask's scheduler and workers to the template's hooks, through files in the sandbox."""

import asyncio
import contextlib
import os
import time
from pathlib import Path
from typing import Any, Union

from distributed import Scheduler, Worker
from distributed.core import Status
from tornado.ioloop import PeriodicCallback

SANDBOX = Path(os.environ["MESOS_SANDBOX"])


def report(line: str) -> None:
    (SANDBOX / "report.new").write_text(line + "\n")
    (SANDBOX / "report.new").replace(SANDBOX / "report")


def engine_removed() -> bool:
    with contextlib.suppress(KeyError, FileNotFoundError):
        return "ENGINE_REMOVED=true" in Path(os.environ["ENGINE_UPDATES"]).read_text()
    return False


class Scatters:
    """Counts the calls of scatter that wait for a worker, which Dask's adaptive target ignores."""

    def __init__(self, scheduler: Scheduler) -> None:
        self.calls = 0
        self.polled = float("-inf")
        scatter, running = scheduler.handlers["scatter"], scheduler.handlers["ncores_running"]

        async def counted_scatter(**arguments: Any) -> Any:
            self.calls += 1
            try:
                return await scatter(**arguments)
            finally:
                self.calls -= 1

        # A client that sends its data directly to the workers waits by repeating this request.
        def counted_running(**arguments: Any) -> Any:
            threads = running(**arguments)
            if not threads:
                self.polled = time.monotonic()
            return threads

        scheduler.handlers.update(scatter=counted_scatter, ncores_running=counted_running)

    def waiting(self) -> bool:
        return self.calls > 0 or time.monotonic() - self.polled < 2


def follow_scheduler(scheduler: Scheduler) -> PeriodicCallback:
    permanent: set[str] = set()
    scatters = Scatters(scheduler)

    def target() -> int:
        return int(max(scheduler.adaptive_target(), int(scatters.waiting())))

    def state(worker: str, elastic: bool) -> str:
        (permanent.discard if elastic else permanent.add)(worker)
        own = scheduler.workers.get(worker)
        if own is None:
            return "busy"
        # Other added workers may be leaving too, so only a permanent one is sure to take the data.
        if own.actors or (own.has_what and not any(other.address in permanent for other in scheduler.running)):
            return "pinned"
        return "busy" if own.processing or len(scheduler.running) <= target() else "idle"

    scheduler.handlers["moorage_state"] = state
    return PeriodicCallback(lambda: report(f"demand {target()}"), 500)


def follow_worker(worker: Worker) -> PeriodicCallback:
    async def retire(remove: bool) -> bool:
        return bool(await worker.scheduler.retire_workers(workers=[worker.address], close_workers=False, remove=remove))

    async def step() -> None:
        if not (SANDBOX / "leave").exists():
            report(await worker.scheduler.moorage_state(worker=worker.address, elastic=os.environ["ELASTIC"] == "true"))
        elif engine_removed():  # All workers are leaving, so the data has nowhere to go.
            worker.status = Status.closing_gracefully
            if not worker.state.all_running_tasks:
                (SANDBOX / "leave").unlink()
        # The first call stops new tasks and copies the data. The second copies the results of those that were running.
        elif await retire(remove=False):
            while worker.state.all_running_tasks:
                await asyncio.sleep(0.1)
            await asyncio.sleep(0.1)  # The scheduler must have received the last result.
            if await retire(remove=True):
                (SANDBOX / "leave").unlink()

    return PeriodicCallback(step, 250)


def dask_setup(node: Union[Scheduler, Worker]) -> None:
    node.periodic_callbacks["moorage"] = follow_scheduler(node) if isinstance(node, Scheduler) else follow_worker(node)

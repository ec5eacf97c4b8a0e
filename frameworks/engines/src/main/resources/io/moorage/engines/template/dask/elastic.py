"""A preload script that connects Dask's scheduler and workers to the template's hooks, through files in the sandbox."""

import asyncio
import os
from pathlib import Path
from typing import Union

from distributed import Scheduler, Worker
from tornado.ioloop import PeriodicCallback

SANDBOX = Path(os.environ["MESOS_SANDBOX"])


def report(line: str) -> None:
    (SANDBOX / "report.new").write_text(line + "\n")
    (SANDBOX / "report.new").replace(SANDBOX / "report")


def follow_scheduler(scheduler: Scheduler) -> PeriodicCallback:
    permanent: set[str] = set()

    def state(worker: str, elastic: bool) -> str:
        (permanent.discard if elastic else permanent.add)(worker)
        own = scheduler.workers.get(worker)
        if own is None:
            return "busy"
        # Other added workers may be leaving too, so only a permanent one is sure to take the data.
        if own.actors or (own.has_what and not any(other.address in permanent for other in scheduler.running)):
            return "pinned"
        return "busy" if own.processing or len(scheduler.running) <= scheduler.adaptive_target() else "idle"

    scheduler.handlers["moorage_state"] = state
    return PeriodicCallback(lambda: report(f"demand {scheduler.adaptive_target()}"), 500)


def follow_worker(worker: Worker) -> PeriodicCallback:
    async def retire(remove: bool) -> bool:
        return bool(await worker.scheduler.retire_workers(workers=[worker.address], close_workers=False, remove=remove))

    async def step() -> None:
        if not (SANDBOX / "leave").exists():
            report(await worker.scheduler.moorage_state(worker=worker.address, elastic=os.environ["ELASTIC"] == "true"))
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

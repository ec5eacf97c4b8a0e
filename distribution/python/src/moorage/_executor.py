"""Runs Python functions as batch jobs."""

from __future__ import annotations

import collections
import concurrent.futures
import contextlib
import functools
import io
import os
import shlex
import sys
import threading
import time
import warnings
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import Future
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar, cast

from . import _bundle, _environment, _keywords, _payload, _worker
from ._client import POLL_SECONDS, Client, Job
from ._errors import JobFailedError, MoorageError
from ._models import ExecutorFields, JobFields, Result

if TYPE_CHECKING:
    from typing_extensions import ParamSpec, Unpack

    P = ParamSpec("P")

T = TypeVar("T")
LEASE_SECONDS = 600
_OWN_FIELDS = {"id", "array", "tasks", "matrix", "steps", "outputs", "outputsFrom", "forgetAfterSeconds"}
_REQUIREMENTS = (".txt", ".in", ".toml", ".lock", ".py")
_LOCAL_ARGUMENTS = {"initializer", "initargs", "mp_context", "max_tasks_per_child", "thread_name_prefix"}


class _Call:
    """One job, with the futures of its unfinished tasks. The future of a chunk has its values and its exception."""

    def __init__(self, job: Job, futures: list[Future[Any]], chunked: bool) -> None:
        self.job = job
        self.pending = dict(enumerate(futures))
        self.chunked = chunked
        self.collected = 0
        self.renewed_at = time.monotonic()
        self.explain_at = self.renewed_at + 30
        self.unreadable_since: dict[int, float] = {}

    def settle(self, index: int, value: Any, error: BaseException | None) -> None:
        future = self.pending.pop(index)
        if future.set_running_or_notify_cancel():
            if error is None:
                future.set_result(value)
            else:
                future.set_exception(error)


class Executor(concurrent.futures.Executor):
    """Runs each `submit` as a job, and each `map` as one array job. The fields apply to every job.

    Jobs are deleted when their results have arrived or their futures are cancelled, which also kills running tasks. If
    this process dies, they stop when their lease expires, and their results are kept for a day.

    `max_workers` limits the running tasks of all calls together. As in the standard library, it can be the first
    argument. It is also the default of `concurrency`, which limits each `map`.

    `python` is the interpreter of tasks. A file with requirements, or a mapping, is the field `python` instead. It is
    resolved once, for the version of this Python.
    """

    def __init__(
        self,
        client: Client | int | None = None,
        *,
        max_workers: int | None = None,
        python: str | os.PathLike[str] | Mapping[str, Any] = "python3",
        **fields: Unpack[ExecutorFields],
    ) -> None:
        if isinstance(client, int):
            client, max_workers = None, client
        if max_workers is not None:
            if max_workers < 1:
                raise ValueError("max_workers must be at least 1.")
            fields["concurrency"] = min(max_workers, fields.get("concurrency", max_workers))
        if local := sorted(_LOCAL_ARGUMENTS & fields.keys()):
            raise TypeError(f"An executor cannot have '{local[0]}', because its calls do not run in a local pool.")
        if reserved := sorted(_OWN_FIELDS & fields.keys()):
            raise ValueError(f"An executor cannot have the field '{reserved[0]}'. Use Client.submit for such a job.")
        self._client = client or Client()
        self._fields = cast("JobFields", {"leaseSeconds": LEASE_SECONDS, **fields})
        if isinstance(python, Mapping) or os.fspath(python).endswith(_REQUIREMENTS):
            given = python if isinstance(python, Mapping) else {"requirements": python}
            version = f"{sys.version_info.major}.{sys.version_info.minor}"
            job = _keywords.definition({**fields, "python": {"version": version, **given}})
            _environment.resolve_all(self._client, job)
            self._fields["python"] = cast("dict[str, Any]", job["python"])
            python = "python"
        self._command = f"exec {shlex.quote(os.fspath(python))} {_worker.DIRECTORY}/run.py"
        self._workdir = None
        if workdir := fields.get("workdir"):
            self._workdir = Path(workdir).resolve()
            self._fields["workdir"] = self._client.upload(workdir, role=fields.get("role"))
        self._max_workers = max_workers
        self._calls: list[_Call] = []
        self._queued: collections.deque[tuple[Callable[[], _Call], list[Future[Any]]]] = collections.deque()
        self._lock = threading.Lock()
        self._watcher: threading.Thread | None = None
        self._closed = False

    def submit(self, fn: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> Future[T]:
        return self._start(functools.partial(fn, *args, **kwargs), [[()]], chunked=False)[0]

    def map(
        self, fn: Callable[..., T], *iterables: Iterable[Any], timeout: float | None = None, chunksize: int = 1
    ) -> Iterator[T]:
        """Makes `chunksize` calls in each task. An exception or closing the iterator cancels the other tasks."""
        if chunksize < 1:
            raise ValueError("chunksize must be at least 1.")
        deadline = None if timeout is None else time.monotonic() + timeout
        inputs = list(zip(*iterables))
        chunks = [inputs[start : start + chunksize] for start in range(0, len(inputs), chunksize)]
        futures = self._start(fn, chunks, chunked=True)[::-1]

        def values() -> Iterator[T]:
            try:
                while futures:
                    chunk, error = futures[-1].result(None if deadline is None else deadline - time.monotonic())
                    futures.pop()
                    yield from chunk
                    if error is not None:
                        raise error
            finally:
                for future in futures:
                    future.cancel()

        return values()

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        with self._lock:
            self._closed = True
            watcher = self._watcher
            unfinished = [future for _, futures in self._queued for future in futures]
            unfinished += [future for call in self._calls for future in list(call.pending.values())]
        for future in unfinished if cancel_futures else ():
            future.cancel()
        if wait and watcher and watcher is not threading.current_thread():
            watcher.join()

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        """An exception in the block, such as Ctrl-C, cancels the unfinished calls."""
        try:
            self.shutdown(cancel_futures=kind is not None)
        except KeyboardInterrupt:
            self.shutdown(cancel_futures=True)
            raise

    def _start(self, fn: object, chunks: list[list[Any]], chunked: bool) -> list[Future[Any]]:
        if self._closed:
            raise RuntimeError("Cannot submit after shutdown.")
        if not chunks:
            return []
        entries = _payload.pack([fn, *chunks], self._workdir)
        futures: list[Future[Any]] = [Future() for _ in chunks]
        create = functools.partial(self._create, entries, futures, chunked)
        call = create() if self._max_workers is None else None
        with self._lock:
            if not self._closed:
                if call:
                    self._calls = [*self._calls, call]
                else:
                    self._queued.append((create, futures))
                if self._watcher is None:
                    self._watcher = threading.Thread(target=self._watch, name="moorage-executor")
                    self._watcher.start()
                return futures
        if call:
            call.job.cancel()
        raise RuntimeError("Cannot submit after shutdown.")

    def _create(self, entries: list[_bundle.Entry], futures: list[Future[Any]], chunked: bool) -> _Call:
        role = self._fields.get("role")
        bundle = _bundle.upload(self._client._transport, entries, role, "the arguments", "Let tasks read large data")
        fields = self._fields.copy()
        fields["array"] = len(futures)
        if not fields.setdefault("reuse", len(futures) > 1 and not fields.keys() & {"gang", "ports", "executor"}):
            fields["outputs"] = [_worker.RESULT]
        fields["fetch"] = [*fields.get("fetch", ()), {"uri": f"bundle:{bundle}", "destPath": _worker.DIRECTORY}]
        return _Call(self._client.submit(self._command, **fields), futures, chunked)

    def _admit(self) -> None:
        """Creates the jobs of queued calls, in order, while their tasks stay within `max_workers`."""
        while self._queued and self._max_workers:
            create, futures = self._queued[0]
            wanted = not all(future.cancelled() for future in futures)
            counts = [len(futures), *(len(call.pending) for call in self._calls)]
            if wanted and sum(min(count, self._fields["concurrency"]) for count in counts) > self._max_workers:
                return
            created, failure = [], None
            try:
                created = [create()] if wanted else []
            except Exception as error:
                failure = error
            with self._lock:
                self._queued.popleft()
                self._calls = [*self._calls, *created]
            for future in () if created else futures:
                if future.set_running_or_notify_cancel():
                    future.set_exception(failure)

    def _watch(self) -> None:
        while True:
            self._admit()
            for call in self._calls:
                try:
                    self._poll(call)
                except Exception as error:
                    for index in list(call.pending):
                        call.settle(index, None, error)
                if not call.pending:
                    self._delete(call)
            with self._lock:
                if not self._calls and not self._queued:
                    self._watcher = None
                    return
            time.sleep(POLL_SECONDS)

    def _poll(self, call: _Call) -> None:
        self._renew_leases()
        for index in [index for index, future in call.pending.items() if future.cancelled()]:
            call.settle(index, None, None)
        if not call.pending:
            return
        status = call.job.status()
        if status.state in ("removing", "skipped"):
            raise JobFailedError(f"Job '{call.job.id}' was cancelled, or its lease expired.")
        if status.state == "waiting" and time.monotonic() >= call.explain_at:
            call.explain_at = float("inf")
            warnings.warn(f"Job '{call.job.id}' is waiting. {' '.join(call.job.why())}", stacklevel=1)
        if status.succeeded + status.failed > call.collected:
            for result in call.job.results(min(call.pending)):
                if result.done and result.index in call.pending and not call.pending[result.index].cancelled():
                    self._collect(call, result)
                    self._renew_leases()

    def _collect(self, call: _Call, result: Result) -> None:
        value: Any = None
        error: BaseException | None
        archive = io.BytesIO()
        if result.state != "succeeded":
            error = call.job._failure(result)
        elif error := call.job._download(result, archive):
            since = call.unreadable_since.setdefault(result.index, time.monotonic())
            if time.monotonic() - since < self._client._transport.patience:
                return
        else:
            values, raised = _payload.unpack(archive.getvalue(), archived=not result.file_prefix)
            value, error = ((values, raised), None) if call.chunked else (values[0] if values else None, raised)
        call.collected += 1
        call.settle(result.index, value, error)

    def _renew_leases(self) -> None:
        for call in self._calls:
            if time.monotonic() - call.renewed_at > self._fields["leaseSeconds"] / 10:
                call.renewed_at = time.monotonic()
                with contextlib.suppress(MoorageError):  # The next poll of that job reports the cause.
                    call.job.renew()

    def _delete(self, call: _Call) -> None:
        with self._lock:
            self._calls = [other for other in self._calls if other is not call]
        try:
            call.job.cancel()
        except MoorageError as error:
            warnings.warn(f"Job '{call.job.id}' stays until its lease expires. {error}", stacklevel=1)

"""Submits workloads, and follows batch jobs."""

from __future__ import annotations

import codecs
import contextlib
import functools
import io
import os
import re
import shlex
import sys
import tempfile
import time
import uuid
import warnings
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any, Literal, overload

from . import _bundle, _environment, _format, _keywords, _outputs
from ._application import Application, Release
from ._errors import ApiError, JobFailedError, MoorageError, UnavailableError
from ._models import Applied, JobFields, Result, Status, parse
from ._transport import Response, Transport, url

if TYPE_CHECKING:
    from typing_extensions import Unpack

POLL_SECONDS = 0.25
PART_BYTES = 8 << 20
ARCHIVE = ".moorage-outputs.tar"


class Client:
    """A connection to a cluster, which is found as `moor` finds it. Thread-safe.

    `master` has addresses separated by commas. `patience` is how many seconds a request waits for a failover.
    """

    def __init__(self, master: str | None = None, token: str | None = None, *, patience: float = 120) -> None:
        if getattr(sys.modules.get("__mp_main__"), "__moorage_importing__", False):
            raise MoorageError("Tasks import your script. Create the client under 'if __name__ == \"__main__\":'.")
        self._transport = Transport(master, token, patience)

    @overload
    def submit(self, command: str | Sequence[str] | None = None, *, moorage: Literal[1], **fields: Any) -> Job: ...

    @overload
    def submit(self, command: str | Sequence[str] | None = None, **fields: Unpack[JobFields]) -> Job: ...

    def submit(self, command: str | Sequence[str] | None = None, **fields: Any) -> Job:
        """Submits a shell command, or a program with its arguments.

        If an equal job with the same `id` exists, it is returned and nothing runs again.
        With `moorage=1`, the command and fields are those of a job or workflow in that format.
        """
        definition: dict[str, Any] = {"id": f"py-{uuid.uuid4().hex[:12]}", **fields}
        if "moorage" in fields:
            return self.job(self.apply(_format.single_run(definition, command)).id)
        if command is not None:
            definition["command"] = command if isinstance(command, str) else "exec " + shlex.join(command)
        if "steps" in fields:
            definition["steps"] = [dict(step) for step in fields["steps"]]
        for work in (definition, *definition.get("steps", ())):
            if isinstance(work.get("outputs"), (list, tuple)):
                work["outputs"] = [Path(output).as_posix() for output in work["outputs"]]
            if work.get("workdir") is not None:
                work["workdir"] = self.upload(work["workdir"], role=fields.get("role"), omit=work.get("outputs", ()))
        job = _format.single_run(_keywords.definition(definition), None)
        _environment.resolve_all(self, job)
        _format.create(self._transport, job)
        return self.job(job["id"])

    def apply(self, definition: Mapping[str, Any], *, dry_run: bool = False) -> Applied:
        """Creates or updates a workload of any kind from a definition with `moorage: 1`. Does not wait for it.

        An omitted field has its default. Each `workdir` is uploaded, also in a dry run.
        New requirements in `python` are resolved and installed once first, which raises JobFailedError if they fail.
        """
        resolve = functools.partial(_environment.resolve_all, self, dry_run=dry_run)
        return _format.apply(self._transport, definition, self.upload, resolve, dry_run)

    def deploy(
        self,
        directory: str | os.PathLike[str],
        *,
        name: str | None = None,
        path: str | os.PathLike[str] | None = None,
        env: str | None = None,
        variables: Mapping[str, object] | None = None,
        role: str | None = None,
        commit: str | None = None,
        prune: bool = False,
        force: bool = False,
        take_over: bool = False,
        watch: str | None = None,
        expire: str | None = None,
        volumes_from: str | None = None,
    ) -> Release:
        """Uploads a directory without its ignored files, and starts a release of the application `name`.

        `name` is by default that of the directory. `path` is the directory or file in it that has the definitions or
        the Compose project. The other arguments are the flags of `moor run`.
        """
        entries = _bundle.scan(Path(directory))
        _bundle.check_size(self._transport, entries, f"'{directory}'", "List large files in .moorignore")
        fields = {
            "path": None if path is None else Path(path).as_posix(),
            "role": role,
            "commit": commit,
            "watch": watch,
            "expire": expire,
            "volumesFrom": volumes_from,
            **{flag: "true" for flag, on in {"prune": prune, "force": force, "takeOver": take_over}.items() if on},
            **{
                f"variables.{key}": str(v).lower() if isinstance(v, bool) else v for key, v in (variables or {}).items()
            },
        }
        name = name or Path(directory).resolve().name
        return self.application(f"{name}/{env}" if env else name)._deploy(entries, fields)

    def application(self, id: str) -> Application:
        """Returns an existing application, or an environment such as `shop/staging`."""
        return Application(self._transport, id)

    def upload(self, directory: str | os.PathLike[str], *, role: str | None = None, omit: Sequence[str] = ()) -> str:
        """Uploads a directory without its ignored files, and returns an ID for `workdir`."""
        if re.fullmatch("sha256:[0-9a-f]{64}", os.fspath(directory)):
            return os.fspath(directory)
        if not os.fspath(directory):
            raise MoorageError("Cannot upload a directory with an empty name. Name a local directory, such as '.'.")
        entries = _bundle.scan(Path(directory), omit)
        return _bundle.upload(self._transport, entries, role, f"'{directory}'", "List large files in .moorignore")

    def job(self, id: str) -> Job:
        """Returns an existing job or workflow. A step's ID is WORKFLOW--STEP."""
        return Job(self._transport, id)

    def jobs(self) -> list[Status]:
        return [parse(Status, job) for job in self._transport.json("GET", url("batch"))["jobs"]]


class Job:
    """A batch job, as `Client.submit` and `Client.job` return it."""

    def __init__(self, transport: Transport, id: str) -> None:
        self.id = id
        self._transport = transport

    def __repr__(self) -> str:
        return f"Job({self.id!r})"

    def status(self) -> Status:
        return parse(Status, self._transport.json("GET", url("batch", self.id, "status"))["job"])

    def why(self) -> list[str]:
        """Returns why tasks are waiting."""
        return list(self._transport.json("GET", url("batch", self.id, "status"))["why"])

    def wait(self, timeout: float | None = None, *, check: bool = True) -> Status:
        """Waits for the job. Raises TimeoutError, or with `check` JobFailedError. Neither cancels the job."""
        start = time.monotonic()
        while (status := self.status()).state in ("waiting", "running"):
            if timeout is not None and time.monotonic() - start >= timeout:
                raise TimeoutError(" ".join([f"Job '{self.id}' is still {status.state}.", *self.why()]))
            time.sleep(POLL_SECONDS)
        if check and status.state != "succeeded":
            failed = next((result for result in self.results() if result.state == "failed"), None)
            raise self._failure(failed) if failed else JobFailedError(f"Job '{self.id}' is {status.state}.")
        return status

    def results(self, start: int = 0) -> Iterator[Result]:
        """Returns the state of each task from an index on."""
        position: int | None = start
        while position is not None:
            page = self._transport.json("GET", url("batch", self.id, "results", **{"from": position}))
            yield from (parse(Result, result) for result in page["results"])
            position = page.get("next")

    def cancel(self) -> None:
        """Kills the tasks and deletes the job, if it exists."""
        try:
            self._transport.request("DELETE", url("batch", self.id))
        except ApiError as error:
            if error.status != 404:
                raise

    def renew(self) -> None:
        """Restarts the lease of a job that has one."""
        self._transport.request("POST", url("batch", self.id, "lease"))

    def logs(
        self, index: int | None = None, stream: Literal["stdout", "stderr"] = "stdout", *, follow: bool = True
    ) -> Iterator[str]:
        """Returns a task's lines with their line breaks; with `follow`, until its last attempt has finished."""
        decoder = codecs.getincrementaldecoder("utf-8")("replace")
        pending = ""
        for data in self._log(index, stream, follow):
            *lines, pending = (pending + decoder.decode(data)).split("\n")
            yield from (line + "\n" for line in lines)
            if len(pending) >= PART_BYTES:
                yield pending
                pending = ""
        if pending := pending + decoder.decode(b"", final=True):
            yield pending

    def fetch_outputs(
        self, directory: str | os.PathLike[str] = ".", index: int | None = None, *, overwrite: bool = False
    ) -> list[Path]:
        """Saves the outputs of a finished task and returns the files. Only `overwrite` replaces different files.

        Without `index`, the outputs of a gang's tasks are merged, and each successful task of a sweep gets a
        subdirectory with its index as the name.
        """
        definition = self._transport.json("GET", url("batch", self.id))["definition"]
        result = self._result(definition.get("outputsFrom") if index is None else index)
        if definition.get("reuse"):
            raise MoorageError(f"Job '{self.id}' uses 'reuse', so it has no 'outputs'. Call read_result(INDEX).")
        if "steps" in definition or not definition.get("outputs"):
            raise MoorageError(f"Job '{self.id}' has no 'outputs'. For a step, use client.job('WORKFLOW--STEP').")
        if index is None and not definition.get("gang") and "outputsFrom" not in definition:
            sweep = list(self.results())
            if len(sweep) > 1:
                return [
                    file
                    for one in sweep
                    if one.state == "succeeded"
                    for file in self.fetch_outputs(Path(directory, str(one.index)), one.index, overwrite=overwrite)
                ]
        all_save = "outputsFrom" not in definition or definition.get("partialOutputs")
        members = self.results() if index is None and definition.get("gang") and all_save else ()
        archives = self._archives(result, [one for one in members if one.index != result.index], definition)
        return _outputs.save(archives, definition["outputs"], Path(directory), overwrite)

    def _archives(
        self, first: Result, others: list[Result], definition: dict[str, Any]
    ) -> Iterator[tuple[int, IO[bytes]]]:
        for result in (first, *others):
            optional = result is not first and (definition.get("partialOutputs") or result.state == "failed")
            if not (optional and self._lacks_archive(result)):
                with tempfile.TemporaryFile() as archive:
                    self._fetch(result, archive)
                    yield result.index, archive

    def _lacks_archive(self, result: Result) -> bool:
        """Returns whether a finished task is known to have saved nothing, as opposed to being unreadable."""
        if not result.done or not result.task_id:
            return result.done
        target = url("tasks", self._framework_id, result.task_id, "files", path="", agent=result.agent_id)
        try:
            return all(file["path"] != ARCHIVE for file in self._transport.json("GET", target)["files"])
        except (ApiError, UnavailableError):
            return False

    def read_result(self, index: int) -> bytes:
        """Returns what a finished index of a job with `reuse` wrote to `$MOORAGE_RESULT`."""
        result = self._result(index)
        if result.task_id and not result.file_prefix:
            raise MoorageError(f"Job '{self.id}' does not use 'reuse'. Call fetch_outputs().")
        content = io.BytesIO()
        self._fetch(result, content)
        return content.getvalue()

    def _fetch(self, result: Result, out: IO[bytes]) -> None:
        if not result.done or not result.task_id:
            raise MoorageError(f"Cannot fetch the outputs of job '{self.id}': the task is {result.state}. Call wait().")
        start = time.monotonic()
        while error := self._download(result, out):
            if result.state != "succeeded" or time.monotonic() - start >= self._transport.patience:
                raise error
            time.sleep(POLL_SECONDS)
        out.seek(0)

    def _download(self, result: Result, out: IO[bytes]) -> MoorageError | None:
        """Continues to copy the outputs. After a failover, a result can be known before its agent has reconnected."""
        try:
            for _, data in self._read(result, "result" if result.file_prefix else ARCHIVE, out.tell()):
                out.write(data)
        except (ApiError, UnavailableError) as error:
            return error
        return None

    def _log(self, index: int | None, stream: str, follow: bool) -> Iterator[bytes]:
        current: Result | None = None
        offset = 0
        running_at = time.monotonic()
        while True:
            result = self._result(index)
            if current is None or current.task_id in (None, result.task_id):
                current = result
            replaced = current is not result  # The earlier attempt's last lines tell why it failed.
            running_at = running_at if result.done else time.monotonic()
            try:
                for start, data in self._read(current, stream, offset):
                    if start > offset:
                        yield f"\n[{start - offset} bytes were trimmed]\n".encode()
                    yield data
                    offset = start + len(data)
            except (ApiError, UnavailableError) as error:
                if result.done and result.exit_code is None:
                    warnings.warn(f"{result.sentence} Its log may be incomplete: {error}", stacklevel=1)
                elif not follow or time.monotonic() - running_at >= self._transport.patience:
                    raise
                elif not replaced:
                    time.sleep(POLL_SECONDS)
                    continue
            if replaced:
                if offset:
                    notice = f"Task '{current.task_id}' has ended. The command starts again, and so does its output."
                    warnings.warn(notice, stacklevel=1)
                current, offset = None, 0
            elif result.done or not follow:
                return
            else:
                time.sleep(POLL_SECONDS)

    def _read(self, result: Result, path: str, offset: int) -> Iterator[tuple[int, bytes]]:
        """Returns the parts of a sandbox file up to its current end, each with its offset. -N is its last N bytes."""
        path = (result.file_prefix or "") + path

        def get(start: int, length: int) -> Response:
            query = {"path": path, "offset": start, "length": length, "agent": result.agent_id, "stream": "true"}
            target = url("tasks", self._framework_id, result.task_id or "", "file", **query)
            return self._transport.request("GET", target, patience=0)

        if result.task_id and offset < 0:
            offset = max(0, offset + int(get(0, 1).headers.get("x-moor-size", 0)))
        end = sys.maxsize
        while result.task_id and offset < end:
            part = get(offset, PART_BYTES)
            start = int(part.headers.get("x-moor-offset", offset))
            yield start, part.body
            offset = start + len(part.body)
            end = min(end, int(part.headers.get("x-moor-size", end))) if part.body else offset

    @functools.cached_property
    def _framework_id(self) -> str:
        return str(self._transport.json("GET", url("batch", self.id, "status"))["frameworkId"])

    def _result(self, index: int | None) -> Result:
        query = {"from": max(0, index or 0), "limit": 1}
        found = self._transport.json("GET", url("batch", self.id, "results", **query))["results"]
        if not found or (index is not None and found[0]["index"] != index):
            raise MoorageError(f"Job '{self.id}' has no task {index}. List its tasks with results().")
        return parse(Result, found[0])

    def _failure(self, result: Result) -> JobFailedError:
        lines = [f"Job '{self.id}' failed. {result.sentence or ''}"]
        with contextlib.suppress(MoorageError):
            failures = self._transport.json("GET", url("batch", self.id))["lastFailures"]
            attempt = (result.task_id, result.index)
            own = [one["sentence"] for one in failures if (one["taskId"], one["index"]) == attempt]
            lines += [sentence for sentence in own if sentence != result.sentence]
            tail = b"".join(data for _, data in self._read(result, "stderr", -4096))
            lines += tail.decode(errors="replace").splitlines()[-10:]
        return JobFailedError("\n".join(lines))

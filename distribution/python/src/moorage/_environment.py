"""Resolves the field `python` in the cluster and installs it once as a trial, as `moor run` does."""

from __future__ import annotations

import json
import os
import re
import shlex
import tempfile
import uuid
import warnings
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from . import _bundle, _format, _requirements, _versions
from ._errors import ApiError, JobFailedError
from ._transport import url

if TYPE_CHECKING:
    from ._client import Client

LOCK = "pylock.toml"
INSTALLED = "installed"
PLACEHOLDER = "sha256:" + "0" * 64
RESOLVE_MEM = "512MiB"
PARTS_MEM = "1GiB"
PLACEMENT = ("role", "user", "constraints", "interruptible", "remoteRegions", "spanRegions")


def resolve_all(client: Client, definition: dict[str, Any], dry_run: bool = False) -> None:
    """Adds the locks to a definition and its parts. A workload whose requirements are unchanged keeps its lock."""
    known: list[dict[str, Any]] | None = None
    for task in _format.tasks(definition):
        given = task.get("python")
        python = {"requirements": given} if isinstance(given, (str, os.PathLike)) else given
        if not isinstance(python, Mapping) or not python.get("requirements") or python.get("lock"):
            continue
        python = task["python"] = _format.plain(python)
        if isinstance(python.get("extras"), str):
            python["extras"] = [python["extras"]]
        source = _requirements.read(python["requirements"])
        role = definition.get("role")
        python["source"] = _upload(client, source.files, role) if source.files else _upload_paths(client, source, role)
        known = _stored(client, definition) if known is None else known
        earlier = [one for one in known if one.get("requirements") == python["requirements"]]
        if same := [one for one in earlier if _inputs(one) == _inputs(python)]:
            python["lock"] = same[0]["lock"]
        elif dry_run:
            python["lock"] = PLACEHOLDER
        else:
            _Jobs(client, definition, task).add_lock(source, earlier[0]["lock"] if earlier else None)
            known.append(python)


def _inputs(python: Mapping[str, Any]) -> tuple[Any, ...]:
    extras = python.get("extras") or []
    return python.get("source"), python.get("version"), [extras] if isinstance(extras, str) else extras


def _stored(client: Client, definition: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Returns the resolved environments of the workload as it is stored, if it is in the same role."""
    kind = _format.route(definition)
    if not (name := str(definition.get("id", "")).strip("/")):
        return []
    try:
        found = client._transport.json("GET", url("workloads", kind, *name.split("/"), view="definition"))
    except ApiError as error:
        if error.status in (400, 404, 409, 422):
            return []
        raise
    stored = found.get("definition") or {}
    if definition.get("role", stored.get("role", "*")) != stored.get("role", "*"):
        return []
    given = [task.get("python") for task in _format.tasks(stored)]
    return [python for python in given if isinstance(python, dict) and "lock" in python]


def _upload(client: Client, files: Mapping[str, bytes], role: str | None) -> str:
    with tempfile.TemporaryDirectory() as directory:
        # The user's global ignore file must not apply.
        for name, content in {".moorignore": b"!*\n", **files}.items():
            Path(directory, name).parent.mkdir(parents=True, exist_ok=True)
            Path(directory, name).write_bytes(content)
        return client.upload(directory, role=role)


def _upload_paths(client: Client, source: _requirements.Source, role: str | None) -> str:
    entries = _bundle.scan_paths(source.root, source.paths, _versions.from_git(source))
    return _bundle.upload(client._transport, entries, role, f"'{source.root}'", "List large files in .moorignore")


class _Jobs:
    """The two jobs for one task, with its user, placement, variables and files."""

    def __init__(self, client: Client, definition: dict[str, Any], task: dict[str, Any]) -> None:
        self._client = client
        self._definition = definition
        self._task = task
        self._fields = {**definition, **task}

    def add_lock(self, source: _requirements.Source, earlier_lock: str | None) -> None:
        python = self._task["python"]
        version = shlex.quote(str(python.get("version", "")))
        _versions.warn_of_ignored_lock(source)
        variables = f"MOORAGE_PYTHON_VERSION={version} MOORAGE_PYTHON_DIRECTORY={shlex.quote(source.directory)}"
        words = shlex.join([source.entry, *python.get("extras", ())])
        bundles = {"source": python["source"], "lock": earlier_lock}
        text = self._run(
            "resolve",
            f'{variables} exec "$MOORAGE_PYTHON_TOOL" resolve {words}',
            python={key: value for key, value in python.items() if key == "version"},
            fetch=[{"url": f"bundle:{id}", "path": directory} for directory, id in bundles.items() if id],
            mem=RESOLVE_MEM,
        )
        python["lock"] = _upload(self._client, {LOCK: text}, self._definition.get("role"))
        has_parts = len(list(_format.tasks(self._task))) > 1 or self._task.get("kind") == "engine"
        mem = self._fields.get("mem", PARTS_MEM if has_parts else None)
        installed = self._run(
            "install", f"python --version >{INSTALLED}", python=python, **({"mem": mem} if mem else {})
        )
        if "version" not in python:
            _versions.warn_of_other_python(source, installed.decode().strip())

    def _run(self, step: str, command: str, **own: Any) -> bytes:
        """Returns the file that the job writes."""
        fields: dict[str, Any] = {name: self._fields[name] for name in PLACEMENT if self._fields.get(name)}
        fields["env"] = dict(self._entries("env"))
        if step == "install":
            fields["env"]["MOORAGE_PYTHON_TRIAL"] = "true"
        if files := {path: file for path, file in self._entries("files") if _is_portable(file)}:
            fields["files"] = files
        hosts = {path: one for path, one in self._entries("volumes") if _is_host_directory(one)}
        fields.update(moorage=1, forgetAfter="1h", volumes=hosts)
        if isinstance(self._fields.get("network"), list):
            fields["network"] = self._fields["network"]
        job = self._client.submit(command, id=f"python-{step}-{uuid.uuid4().hex[:8]}", cpus=0.1, **fields, **own)
        try:
            job.wait()
            result = job._result(0)
            for line in b"".join(data for _, data in job._read(result, "stderr", 0)).splitlines():
                if line.startswith(b"warning: "):
                    warnings.warn(line.removeprefix(b"warning: ").decode("utf-8", "replace"), stacklevel=1)
            return b"".join(data for _, data in job._read(result, LOCK if step == "resolve" else INSTALLED, 0))
        except JobFailedError as error:
            file = self._task["python"]["requirements"]
            raise JobFailedError(f"Cannot {step} the Python requirements in '{file}'. {error}") from None
        finally:
            job.cancel()

    def _entries(self, name: str) -> Iterator[tuple[str, Any]]:
        for holder in (self._definition, self._task):
            if isinstance(holder.get(name), Mapping):
                yield from holder[name].items()


def _is_portable(file: Any) -> bool:
    """Other expressions may need the ports or variables of the workload itself."""
    follows = isinstance(file, Mapping) and "onChange" in file
    return not follows and not re.search(r"\{\{(?!\s*secret\s)", json.dumps(file))


def _is_host_directory(volume: Any) -> bool:
    return isinstance(volume, Mapping) and str(volume.get("host", "")).startswith("/")

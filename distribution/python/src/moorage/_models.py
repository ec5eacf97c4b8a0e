"""The records of the API. tests/test_models.py compares those of jobs with the OpenAPI document."""

from __future__ import annotations

import dataclasses
import os
import re
from collections.abc import Mapping
from typing import Any, Literal, TypedDict, TypeVar


class ExecutorFields(TypedDict, total=False):
    """`JobFields` without `python`, which is an argument of its own for an executor."""

    id: str
    role: str
    after: list[str]
    forgetAfterSeconds: float
    leaseSeconds: int
    steps: list[dict[str, Any]]
    args: list[str]
    array: int | str
    tasks: list[str]
    matrix: Mapping[str, list[str | float]]
    gang: bool
    torchVariables: bool
    reuse: bool
    revocable: bool
    priority: int
    concurrency: int
    timeoutSeconds: float
    retry: dict[str, Any]
    unreachableTimeoutSeconds: float
    retryUnreachable: bool
    retryDisrupted: bool
    remoteRegions: bool
    interruptible: bool
    cpus: float
    mem: float
    disk: float
    gpus: float
    ports: int
    resources: Mapping[str, float]
    user: str
    executor: str
    image: str
    workdir: str | os.PathLike[str]
    outputs: list[str]
    outputsFrom: int
    partialOutputs: bool
    env: Mapping[str, str | dict[str, str]]
    secrets: Mapping[str, dict[str, str]]
    constraints: list[list[str]]
    uris: list[str]
    fetch: list[dict[str, Any]]
    files: Mapping[str, str | dict[str, Any]]
    networks: list[dict[str, Any]]
    container: dict[str, Any]
    notify: dict[str, Any]


class JobFields(ExecutorFields, total=False):
    """The keywords of a job without `moorage=1`. `workdir` is a local directory or a bundle's ID."""

    python: Mapping[str, Any] | str | os.PathLike[str]


@dataclasses.dataclass(frozen=True)
class Status:
    """The progress of a job. `outcomes` counts the failed tasks by cause."""

    id: str
    state: Literal["waiting", "running", "succeeded", "failed", "skipped", "removing"]
    tasks: int
    waiting: int
    live: int
    succeeded: int
    failed: int
    outcomes: dict[str, int]
    created_at: str
    ended_at: str | None = None


@dataclasses.dataclass(frozen=True)
class Result:
    """The state of one task. `sentence` describes a failure."""

    index: int
    state: Literal["waiting", "live", "succeeded", "failed", "skipped"]
    tries: int
    step: str | None = None
    parameters: dict[str, str] | None = None
    started: bool | None = None
    exit_code: int | None = None
    signal: int | None = None
    outcome: str | None = None
    sentence: str | None = None
    task_id: str | None = None
    agent_id: str | None = None
    file_prefix: str | None = None

    @property
    def done(self) -> bool:
        return self.state not in ("waiting", "live")


@dataclasses.dataclass(frozen=True)
class Applied:
    """The result of `Client.apply`. `kind` is that of the API, such as batch or cron."""

    kind: str
    id: str
    created: bool
    changed: bool


@dataclasses.dataclass(frozen=True)
class ReleaseStatus:
    """One release of an application. It is `on_hold` while a canary or a pause waits for you."""

    number: int
    phase: str
    cause: str
    at: str
    message: str = ""
    author: str | None = None
    commit: str = ""
    ended_at: str | None = None
    on_hold: bool = False

    @property
    def done(self) -> bool:
        return self.phase in ("SUCCEEDED", "FAILED", "ROLLED_BACK", "REPLACED")


Model = TypeVar("Model", Status, Result, Applied, ReleaseStatus)


def json_name(field: str) -> str:
    return re.sub("_(.)", lambda match: match[1].upper(), field)


def parse(model: type[Model], json: Mapping[str, Any]) -> Model:
    """Creates a model, and ignores the fields of later versions."""
    names = {json_name(field.name): field.name for field in dataclasses.fields(model)}
    return model(**{names[key]: value for key, value in json.items() if key in names})

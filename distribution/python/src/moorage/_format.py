"""Sends definitions in the format `moorage: 1`. The master validates them."""

from __future__ import annotations

import os
import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from ._errors import ApiError, MoorageError
from ._models import Applied, parse
from ._transport import Transport, url

PARTS = ("steps", "containers", "components")


def route(definition: Mapping[str, Any]) -> str:
    """Returns the KIND of /moorage/v1/workloads/KIND, as the master's BundledFields chooses it."""
    kind = definition.get("kind")
    if not isinstance(kind, str) or not kind:
        raise MoorageError("The definition has no 'kind'. Use 'service', 'job', 'workflow' or 'engine'.")
    if kind in ("job", "workflow"):
        return "batch" if definition.get("schedule") is None else "cron"
    return kind


def single_run(fields: Mapping[str, Any], command: str | Sequence[str] | None) -> dict[str, Any]:
    """Returns the definition of a job or workflow that starts now, so that a `Job` can follow it."""
    definition = {"kind": "workflow" if "steps" in fields else "job", **fields}
    if route(definition) != "batch" or definition.get("parameters") is not None:
        raise MoorageError(f"Cannot follow '{definition['id']}': it is not a job that runs once. Call apply().")
    return definition if command is None else {**definition, "command": command}


def tasks(definition: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Returns a definition and its steps, containers or components."""
    yield definition
    for name in PARTS:
        parts = definition.get(name)
        for part in parts.values() if isinstance(parts, dict) else ():
            if isinstance(part, dict):
                yield part


def spell_numbers(work: dict[str, Any]) -> None:
    """Writes the fractions in variables as text. The master rejects them, because JSON does not keep their spelling."""
    for name in work.keys() & {"env", "matrix"}:
        work[name] = _spelled(work[name])


def _spelled(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _spelled(element) for key, element in value.items()}
    if isinstance(value, list):
        return [_spelled(element) for element in value]
    return str(value) if isinstance(value, float) else value


def apply(
    transport: Transport,
    given: Mapping[str, Any],
    upload: Callable[..., str],
    resolve: Callable[[dict[str, Any]], None],
    dry_run: bool,
) -> Applied:
    if "moorage" not in given:
        raise MoorageError("The definition has no 'moorage: 1'. Convert it with 'moor convert FILE'.")
    kind = route(given)
    definition = plain(given)
    for work in tasks(definition):
        spell_numbers(work)
        if isinstance(work.get("workdir"), str):
            outputs = work.get("outputs") or []
            omit = [outputs] if isinstance(outputs, str) else outputs
            work["workdir"] = upload(work["workdir"], role=definition.get("role"), omit=omit)
    resolve(definition)
    result = transport.json("PUT", url("workloads", kind, dryRun="true" if dry_run else None), definition)
    for warning in result.get("warnings", ()):
        warnings.warn(warning, stacklevel=3)
    return parse(Applied, result)


def create(transport: Transport, job: Mapping[str, Any]) -> None:
    """Creates a job, and never replaces one. An existing job with the same definition is no error."""
    try:
        transport.request("PUT", url("workloads", "batch", revision="none"), job)
    except ApiError as error:
        if error.status != 412:
            raise
        plan = transport.json("PUT", url("workloads", "batch", dryRun="true"), job)
        if plan.get("before") != plan["after"]:
            message = f"Cannot submit '{job['id']}': a job with this ID and another definition exists already."
            raise ApiError(f"{message} Cancel it, or choose another ID.", 409) from None


def plain(value: Any) -> Any:
    """Returns a copy that JSON can encode, with paths as text."""
    if isinstance(value, Mapping):
        return {key: plain(element) for key, element in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain(element) for element in value]
    return os.fspath(value) if isinstance(value, os.PathLike) else value

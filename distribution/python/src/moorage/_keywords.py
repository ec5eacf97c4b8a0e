"""Turns the keywords of `Client.submit` and `Executor` into a definition in the format `moorage: 1`.

A keyword that is not known here stays as it is, so that the master validates it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from . import _format
from ._errors import MoorageError

_DEFAULTS = {"cpus": 1, "mem": 128, "network": "host", "stopTimeout": "3s", "lostAfter": "never"}
_WORKFLOW_ONLY = ("id", "role", "forgetAfterSeconds", "notify")
_SECONDS = {
    "forgetAfterSeconds": "forgetAfter",
    "leaseSeconds": "lease",
    "timeoutSeconds": "timeout",
    "unreachableTimeoutSeconds": "lostAfter",
    "waitingSeconds": "waiting",
}
_SECRET_TAG = re.compile(r"(?<!\\)(\{\{\s*secret\s+)([^\s}]+)")


def definition(keywords: Mapping[str, Any]) -> dict[str, Any]:
    """Returns a job, or a workflow whose steps each have all their fields."""
    fields = _given(_format.plain(keywords))
    try:
        if "steps" not in fields:
            return {"moorage": 1, "kind": "job", **_job(fields)}
        workflow = _with_units({name: fields.pop(name) for name in _WORKFLOW_ONLY if name in fields})
        steps: dict[str, Any] = {}
        for step in fields.pop("steps"):
            name = step.pop("name", None)
            if name is None or name in steps:
                raise MoorageError("Cannot submit the workflow: each step needs a 'name' of its own.")
            steps[name] = _job(_inherit(fields, step))
        return {"moorage": 1, "kind": "workflow", **workflow, "steps": steps}
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise MoorageError(
            f"Cannot submit the job: a keyword is malformed ({error!r}). See 'moor fields batch --older'."
        ) from error


def _given(fields: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}


def _list(name: str, value: Any) -> list[Any]:
    """A loop over text would take each character for an element."""
    if not isinstance(value, list):
        raise MoorageError(f"Cannot submit the job: '{name}' must be a list; got {value!r}.")
    return value


def _inherit(workflow: Mapping[str, Any], step: Mapping[str, Any]) -> dict[str, Any]:
    fields = {**_format.plain(workflow), **step}
    if workflow.get("env") and step.get("env") is not None:
        fields["env"] = {**workflow["env"], **step["env"]}
    if "image" in ((step.get("container") or {}).get("docker") or {}) and "image" not in step:
        fields.pop("image", None)
    if fields.get("image") and (docker := (fields.get("container") or {}).get("docker")):
        docker["image"] = fields["image"]
    return _given(fields)


def _job(fields: Mapping[str, Any]) -> dict[str, Any]:
    job = _with_units({**_DEFAULTS, **fields})
    if "args" in job:
        if "command" in job:
            raise MoorageError("Cannot submit the job: 'args' cannot be combined with a command.")
        if arguments := _list("args", job.pop("args")):
            job["command"] = arguments
    if "matrix" in job:
        job["matrix"] = {name: _list(f"matrix.{name}", one) for name, one in job["matrix"].items()}
    _format.spell_numbers(job)
    secrets = _Secrets(job.pop("secrets", {}))
    _retries(job)
    _fetch(job)
    _network(job)
    _constraints(job)
    secrets.name_in(job)
    _container(job, secrets)
    return {**job, "secrets": secrets.followed}


def _with_units(fields: dict[str, Any]) -> dict[str, Any]:
    for keyword in fields.keys() & _SECONDS.keys():
        fields[_SECONDS[keyword]] = _amount(fields.pop(keyword), "s")
    for name in fields.keys() & {"mem", "disk"}:
        fields[name] = _amount(fields[name], "MiB")
    if isinstance(fields.get("notify"), dict):
        fields["notify"] = _with_units(_given(fields["notify"]))
    return fields


def _amount(value: Any, unit: str) -> Any:
    return f"{value:.3f}".rstrip("0").rstrip(".") + unit if isinstance(value, (int, float)) else value


def _retries(job: dict[str, Any]) -> None:
    retries = {"lost": job.pop("retryUnreachable", None), "disrupted": job.pop("retryDisrupted", None)}
    if "retry" in job:
        retries.update(job.pop("retry"))
        retries["count"] = retries.pop("attempts") - 1
        if retries["count"] == 0:
            retries.pop("exitCodes", None)
    if retries := _given(retries):
        if "retries" in job:
            raise MoorageError("Cannot submit the job: 'retries' cannot be combined with the other retry keywords.")
        job["retries"] = retries


def _fetch(job: dict[str, Any]) -> None:
    names = {"uri": "url", "destPath": "path"}
    files = [{names.get(key, key): value for key, value in file.items()} for file in job.get("fetch", ())]
    for uri in _list("uris", job.pop("uris", [])):
        if all(file.get("url") != uri for file in files):
            files.append({"url": uri})
    job["fetch"] = files


def _network(job: dict[str, Any]) -> None:
    networks = [_given(network) for network in job.pop("networks", [])]
    modes = [network.pop("mode", "container").lower() for network in networks]
    if networks == [{}] and modes[0] in ("host", "container/bridge"):
        job["network"] = "host" if modes == ["host"] else "own"
    elif set(modes) - {"container"}:
        raise MoorageError(
            "Cannot submit the job: 'networks' takes named networks, or only the mode 'host' or 'container/bridge'."
        )
    elif networks:
        job["network"] = [network["name"] if network.keys() == {"name"} else network for network in networks]


def _constraints(job: dict[str, Any]) -> None:
    """With these keywords, IS compares text, and UNLIKE needs the attribute."""
    rules = []
    for rule in _list("constraints", job.get("constraints", [])):
        field, operator, *value = _list("constraints[]", rule)
        exact = operator.upper() == "IS" and any(re.match(r"[-+.\d]", str(text)) for text in value)
        rules.append([field, "EQUALS" if exact else operator, *value])
        if operator.upper() == "UNLIKE":
            rules.append([field, "LIKE", ".*"])
    job["constraints"] = rules


def _container(job: dict[str, Any], secrets: _Secrets) -> None:
    container = _given(job.pop("container", {}))
    container.pop("type", None)
    if docker := _given(container.pop("docker", {})):
        image = {"name": job.get("image") or docker["image"]}
        if docker.pop("image", image["name"]) != image["name"]:
            raise MoorageError("Cannot submit the job: 'image' cannot be combined with 'container.docker.image'.")
        image["pull"] = "always" if docker.pop("forcePullImage", False) else "missing"
        image["options"] = [f"{one['key']}={one.get('value', '')}" for one in docker.pop("parameters", ())]
        if "pullConfig" in docker:
            image["login"] = secrets.source(docker.pop("pullConfig")["secret"])
        job["image"] = {**image, **docker}
    for volume in map(_given, container.pop("volumes", ())):
        path, mode = volume.pop("containerPath"), volume.pop("mode", "RW")
        if path in job.get("volumes", ()) or path in job.get("files", ()):
            raise MoorageError(f"Cannot submit the job: two volumes or files have the path '{path}'.")
        if "secret" in volume:
            job.setdefault("files", {})[path] = {**volume, "secret": secrets.use(volume["secret"])}
        else:
            mount = {"host": volume.pop("hostPath"), "readOnly": {"RO": True, "RW": False}[mode.upper()]}
            job.setdefault("volumes", {})[path] = {**mount, **volume}
    if container:
        raise MoorageError(f"Cannot submit the job: 'container' has the unknown field '{min(container)}'.")


class _Secrets:
    """Replaces the aliases in the keyword `secrets` with the names of the secrets."""

    def __init__(self, aliases: Mapping[str, Mapping[str, str]]) -> None:
        self._aliases = aliases
        self._reactions: dict[str, str | None] = {}

    @property
    def followed(self) -> dict[str, Any]:
        return _given(self._reactions)

    def source(self, alias: str) -> str:
        if alias not in self._aliases:
            raise MoorageError(f"Cannot submit the job: 'secrets' has no alias '{alias}'. Add it with its 'source'.")
        return self._aliases[alias]["source"]

    def use(self, alias: str) -> str:
        name = self.source(alias)
        reaction = self._aliases[alias].get("onChange")
        if self._reactions.setdefault(name, reaction) != reaction:
            raise MoorageError(f"Cannot submit the job: the aliases of secret '{name}' differ in 'onChange'.")
        return name

    def name_in(self, job: dict[str, Any]) -> None:
        job["env"] = {
            name: {**value, "secret": self.use(value["secret"])} if isinstance(value, dict) else value
            for name, value in job.get("env", {}).items()
            if name
        }
        for path, given in job.get("files", {}).items():
            file = given if isinstance(given, dict) else {"text": given}
            if file.get("template", True) and isinstance(file.get("text"), str):
                text = _SECRET_TAG.sub(lambda tag: tag[1] + self.use(tag[2]), file["text"])
                job["files"][path] = {**file, "text": text}

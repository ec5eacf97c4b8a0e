"""Operators in Python, which `moor plugin host FILE` runs. See docs/extend/operators.md."""

from __future__ import annotations

import dataclasses
import json
import os
import sys
import traceback
import types
import typing
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime, timedelta, timezone
from typing import Any, Literal, TypeVar

from . import _format

__all__ = ["Child", "Context", "Instance", "Outcome", "field", "serve"]

_D = TypeVar("_D")
_Json = dict[str, Any]
_TYPES: dict[Any, str] = {str: "text", int: "integer", float: "number", bool: "flag", Any: "any"}
_UNIONS = (typing.Union, getattr(types, "UnionType", typing.Union))


def field(
    description: str,
    *,
    default: Any = dataclasses.MISSING,
    min: float | None = None,
    max: float | None = None,
    unit: Literal["size", "duration"] | None = None,
) -> Any:
    """Declares a field of a definition's dataclass. It is required unless it has a default, which may be None.

    Its type is str, int, float, bool or Any, or a list or dict of these. A str with a unit is text such as 256MiB or
    5m. `min` (by default 0) limits a number, a size in MiB or a duration in seconds; `max` limits a number.
    """
    metadata = {"description": description, "default": default, "min": min, "max": max, "unit": unit}
    if default is dataclasses.MISSING:
        return dataclasses.field(metadata=metadata)
    return dataclasses.field(default_factory=lambda: _copy(default), metadata=metadata)


@dataclasses.dataclass(frozen=True)
class Instance:
    """A child's task. While its scheduler wants to stop it, `stop` has the keys reason, deadline and allowed."""

    task: str
    agent: str
    state: str
    index: int | None
    host: str
    ports: list[_Json]
    ready: bool
    stop: _Json | None

    @property
    def port(self) -> int:
        """The number of the first port."""
        return int(self.ports[0]["number"])


@dataclasses.dataclass(frozen=True)
class Child:
    """A workload that the operator owns. It is `current` if the other fields describe the declared definition."""

    kind: str
    id: str
    definition: _Json
    exists: bool = False
    current: bool = False
    modified: bool = False
    state: str = "WAITING"
    message: str = ""
    instances: list[Instance] = dataclasses.field(default_factory=list)
    status: Any = None

    @property
    def ready(self) -> bool:
        return self.current and self.state in ("READY", "SUCCEEDED")


@dataclasses.dataclass(frozen=True)
class Outcome:
    """The result of a command or of an action on a child. The exit code is -1 if it is unknown."""

    exit_code: int
    output: str
    error: str

    @property
    def succeeded(self) -> bool:
        return self.exit_code == 0


class Context:
    """The view and the declarations of one call. Moorage stores the declarations after the call, and then acts."""

    def __init__(self, message: _Json) -> None:
        self.id: str = message["id"]
        self.role: str = message["role"]
        # Before Python 3.11, fromisoformat reads neither Z nor nanoseconds.
        seconds, _, fraction = message["now"].rstrip("Z").partition(".")
        self.now = datetime.fromisoformat(seconds).replace(
            microsecond=int(fraction[:6].ljust(6, "0")), tzinfo=timezone.utc
        )
        self.refusal: str | None = message["refusal"]
        self.children = [
            _build(Child, {**child, "instances": [_build(Instance, one) for one in child["instances"]]})
            for child in message["children"]
        ]
        self.waiting = [i for child in self.children for i in child.instances if i.stop and not i.stop["allowed"]]
        self._input = message
        self._known = {(child.kind, child.id): child for child in self.children}
        self._ask_again_at: datetime | None = None
        self._output: _Json = {
            "children": [],
            "addresses": [],
            "requests": [],
            "actions": {},
            "message": "",
            "notes": [],
        }
        self.allow_stops(self.waiting)

    def child(self, kind: str, id: str, definition: Mapping[str, Any], *, revert: bool = False) -> Child:
        """Declares a child, and returns its state. `revert` undoes the changes that others make to it."""
        if (route := _format.route({**definition, "kind": kind})) != kind:
            kind, definition = route, {**definition, "kind": kind}
        declared = {"kind": kind, "id": id.removeprefix("/"), "definition": _copy(dict(definition))}
        self._output["children"].append({**declared, "revert": revert, "takeOver": False})
        known = self._known.get((kind, declared["id"]))
        if known is None:
            return Child(**declared)
        return known if known.definition == declared["definition"] else dataclasses.replace(known, current=False)

    def publish(self, name: str, port: int, to: Iterable[Instance], *, routes: Iterable[str] = ()) -> None:
        """Leads a port of the workload's service name, or of the label `name` below it, to instances' first ports.

        The proxies also send them the HTTP requests for `routes`, such as `["example.org/api"]`.
        """
        addresses = [{"host": instance.host, "port": instance.port} for instance in to]
        routed = {"routes": matches} if (matches := list(routes)) else {}
        self._output["addresses"].append({"name": name, "port": port, "to": addresses, **routed})

    def run(self, instance: Instance, *command: str) -> Outcome | None:
        """Runs a command in an instance. Repeat the call until it returns the outcome. A failover runs it again."""
        return self._request(instance.task, "", command, 0)

    def probe(self, instance: Instance, every: timedelta, *command: str) -> Outcome | None:
        """Repeats a command while each call declares it, and returns the latest outcome."""
        return self._request(instance.task, "", command, max(1, int(every.total_seconds())))

    def act(self, child: Child, action: str, **arguments: Any) -> Outcome | None:
        """Like `run`, for an action on a child, such as restart."""
        return self._request(f"{child.kind}:{child.id}", action, arguments, 0)

    def allow_stops(self, instances: Iterable[Instance]) -> None:
        """Sets which of the `waiting` instances may stop now. By default, all may."""
        self._output["allowedStops"] = [instance.task for instance in instances]

    def requested(self, action: str) -> bool:
        """Returns whether a user has requested an action that `report` has not ended."""
        return action in self._input["actions"]

    def report(self, action: str, state: Literal["RUNNING", "SUCCEEDED", "FAILED"], message: str) -> None:
        """Sets the progress or the end of a requested action."""
        self._output["actions"][action] = {"state": state, "message": message}

    def state(
        self, state: Literal["WAITING", "STARTING", "READY", "RUNNING", "STOPPING", "SUCCEEDED", "FAILED"], cause: str
    ) -> None:
        """Sets the workload's state, which otherwise follows the children's."""
        self._output.update(state=state, message=cause)

    def note(self, text: str) -> None:
        """Adds a sentence to `moor describe`."""
        self._output["notes"].append(text)

    def ask_again_after(self, delay: timedelta) -> None:
        """Requests another call after this time at the latest."""
        at = self.now + delay
        self._ask_again_at = min(at, self._ask_again_at or at)
        self._output["askAgainAt"] = self._ask_again_at.strftime("%Y-%m-%dT%H:%M:%S.%fZ")

    def _request(self, target: str, action: str, arguments: Any, every: int) -> Outcome | None:
        request = {"target": target, "action": action, "arguments": _copy(arguments), "everySeconds": every}
        found = next((result["outcome"] for result in self._input["results"] if result["request"] == request), None)
        if (every or found is None) and request not in self._output["requests"]:
            self._output["requests"].append(request)
        return None if found is None else Outcome(found["exitCode"], found["output"], found["error"])


def serve(
    kind: str,
    definition: type[_D],
    reconcile: Callable[[_D, _Json, Context], _Json],
    actions: Mapping[str, str] | None = None,
) -> None:
    """Serves a kind until standard input closes. From this call on, `print` writes to standard error.

    `definition` is a dataclass with a `field` for each attribute, and `actions` has descriptions by name. `reconcile`
    gets the definition, the last status (at first empty) and a context. It declares everything that should exist, and
    returns the next status within two seconds. Only the status survives a restart. If it raises, nothing changes.
    """
    fields = _fields(definition)
    with os.fdopen(os.dup(1), "w", buffering=1, encoding="utf-8") as protocol:
        os.dup2(2, 1)
        sys.stdout.flush()
        sys.stdout = sys.stderr
        declaration = {"protocol": 1, "kind": kind, "fields": fields, "actions": dict(actions or {})}
        print(json.dumps(declaration), file=protocol)
        for line in sys.stdin.buffer:
            try:
                message = json.loads(line)
                context = Context(message)
                status = reconcile(_build(definition, message["definition"]), message["status"] or {}, context)
                if not isinstance(status, dict):
                    raise TypeError("reconcile must return the status as a dict")
                response = json.dumps({**context._output, "status": status}, allow_nan=False)
            except Exception as error:
                traceback.print_exc()
                response = json.dumps({"error": f"{type(error).__name__}: {error}"})
            print(response, file=protocol)


def _fields(definition: Any) -> list[_Json]:
    hints = typing.get_type_hints(definition)
    declared = []
    for one in dataclasses.fields(definition):
        if "description" not in one.metadata:
            raise TypeError(f"Cannot declare the field '{one.name}': it has no description. Use operators.field().")
        required = one.metadata["default"] is dataclasses.MISSING
        declared.append(
            {
                "name": one.name,
                "type": _type(one.name, hints[one.name], one.metadata["unit"]),
                "required": required,
                "byDefault": None if required else one.metadata["default"],
                **{key: one.metadata[key] for key in ("description", "min", "max")},
            }
        )
    return declared


def _type(name: str, hint: Any, unit: str | None) -> str:
    origin = typing.get_origin(hint)
    arguments = [argument for argument in typing.get_args(hint) if argument is not type(None)]
    if origin in _UNIONS and len(arguments) == 1:
        return _type(name, arguments[0], unit)
    if origin in (list, dict) and arguments:
        return ("list of " if origin is list else "map of ") + _type(name, arguments[-1], unit)
    if hint not in _TYPES:
        raise TypeError(f"Cannot declare the field '{name}': the type {hint} is not supported. See operators.field().")
    return unit if unit and hint is str else _TYPES[hint]


def _build(record: type[_D], values: _Json) -> _D:
    """Creates a dataclass, and ignores the values for which it has no field."""
    names = {one.name for one in dataclasses.fields(typing.cast(Any, record))}
    return record(**{name: value for name, value in values.items() if name in names})


def _copy(value: Any) -> Any:
    """Returns the value as Moorage will send it back, for example with lists in place of tuples."""
    return json.loads(json.dumps(value))

#!/usr/bin/env python3
"""An operator for a web page. Run it with `moor plugin host examples/site_operator.py`; see docs/extend/operators.md.

Its workloads look like {"moorage": 1, "kind": "site", "id": "hello", "text": "Hello"}.
"""

from dataclasses import dataclass
from typing import Any

from moorage.operators import Context, field, serve

SERVER = 'echo "$TEXT" > index.html && exec python3 -m http.server "$PORT"'


@dataclass
class Site:
    text: str = field("The text of the page.")
    instances: int = field("The number of servers.", default=1, min=1, max=9)
    mem: str = field("The memory of each server.", default="64MiB", unit="size")


def reconcile(site: Site, status: dict[str, Any], context: Context) -> dict[str, Any]:
    definition = {"command": SERVER, "env": {"TEXT": site.text}, "instances": site.instances, "mem": site.mem}
    web = context.child("service", f"{context.id}/web", {**definition, "port": "auto"})
    ready = [instance for instance in web.instances if instance.ready]
    context.publish("", 80, ready)
    if context.requested("check") and ready:
        outcome = context.run(ready[0], "cat", "index.html")
        if outcome:
            context.report("check", "SUCCEEDED" if outcome.succeeded else "FAILED", outcome.output or outcome.error)
            return {"checks": status.get("checks", 0) + 1}
    return status


if __name__ == "__main__":
    serve("site", Site, reconcile, actions={"check": "Show the page that a server has."})

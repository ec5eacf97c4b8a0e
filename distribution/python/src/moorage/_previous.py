"""Recognizes a master that is too old for this client, as the servers' class `PreviousRelease` does."""

import json

from ._errors import MoorageError

VERSION = "0.5"
# One capability that is new in that release, and one that the next release will still advertise.
CAPABILITIES = {"named-volumes", "witnesses"}


def check_master(address: str, body: bytes) -> None:
    """Takes the response to `/moorage/v1/version`. One without a version, such as an error, proves nothing."""
    try:
        report = json.loads(body)
    except ValueError:
        return
    if isinstance(report, dict) and "version" in report and CAPABILITIES.isdisjoint(report.get("capabilities", ())):
        raise MoorageError(
            f"Cannot use the master {address}: it runs a release before {VERSION}. Upgrade it to {VERSION} first. "
            "Until then, use the Python client of its release."
        )

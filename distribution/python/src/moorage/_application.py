"""Deploys directories as applications, and follows their releases."""

from __future__ import annotations

import dataclasses
import gzip
import io
import tarfile
import time
from collections.abc import Mapping
from typing import Any

from ._bundle import Entry
from ._errors import ReleaseFailedError
from ._models import ReleaseStatus, parse
from ._transport import Transport, url

POLL_SECONDS = 0.25


def archive(entries: list[Entry]) -> bytes:
    """Returns a tar.gz without times and owners."""
    out = io.BytesIO()
    with gzip.GzipFile("", "wb", 1, out, mtime=0) as zipped, tarfile.open(fileobj=zipped, mode="w") as tar:
        for entry in entries:
            info = tarfile.TarInfo(entry.path)
            info.mode = 0o644 if entry.kind == b"f" else 0o755
            if isinstance(entry.content, bytes):
                info.type = tarfile.DIRTYPE if entry.kind == b"d" else tarfile.SYMTYPE
                info.linkname = entry.content.decode()
                tar.addfile(info)
            else:
                info.size = entry.size
                with entry.content.open("rb") as content:
                    tar.addfile(info, content)
    return out.getvalue()


@dataclasses.dataclass(frozen=True)
class Application:
    """An application or an environment, such as `shop/staging`, as `Client.application` returns it."""

    _transport: Transport = dataclasses.field(repr=False)
    id: str

    def history(self) -> list[ReleaseStatus]:
        """Returns the releases, the newest first."""
        return [parse(ReleaseStatus, release) for release in self._status().get("releases", ())]

    def rollback(self, to: int | None = None) -> Release:
        """Deploys the previous release again, or the one with this number."""
        return self._act("rollback", {} if to is None else {"to": f"r{to}"})

    def promote(self, to: str) -> Release:
        """Deploys the current release's images and packages to another environment, or to the application itself."""
        return self._act("promote", {"to": to})

    def _deploy(self, entries: list[Entry], fields: Mapping[str, object]) -> Release:
        return Release(self, self._transport.json("PUT", self._url(**fields), archive(entries))["submission"])

    def _act(self, action: str, arguments: Mapping[str, str]) -> Release:
        self._status()  # This waits for a leader. The action is sent once, because a second rollback would go further.
        output = self._transport.json("POST", self._url(action=action), arguments, once=True)["output"]
        return Release(Application(self._transport, output["id"]), output["submission"])

    def _status(self) -> dict[str, Any]:
        return dict(self._transport.json("GET", self._url()).get("status") or {})

    def _url(self, /, **query: object) -> str:
        return url("workloads", "application", *self.id.split("/"), **query)


@dataclasses.dataclass(frozen=True)
class Release:
    """A submitted release. It continues if this program exits."""

    application: Application
    submission: int

    def wait(self, timeout: float | None = None) -> ReleaseStatus:
        """Waits until it has succeeded or is `on_hold`. Raises ReleaseFailedError or TimeoutError.

        If there was nothing to change, it returns the current release.
        """
        start = time.monotonic()
        while not (release := self._find()) or not (release.done or release.on_hold):
            if timeout is not None and time.monotonic() - start >= timeout:
                progress = release.message if release else ""
                raise TimeoutError(f"The release of '{self.application.id}' has not ended. {progress}".strip())
            time.sleep(POLL_SECONDS)
        if release.done and release.phase != "SUCCEEDED":
            raise ReleaseFailedError(f"Release {release.number} of '{self.application.id}': {release.message}")
        return release

    def _find(self) -> ReleaseStatus | None:
        status = self.application._status()
        releases = status.get("releases", ())
        found = [one for one in releases if one["submission"] == self.submission]
        if not found and status.get("submission", 0) == self.submission:
            found = [one for one in releases if one["number"] == status["current"]]
        if not found and status.get("submission", 0) >= self.submission:
            raise ReleaseFailedError(f"A later request has replaced this release of '{self.application.id}'.")
        return parse(ReleaseStatus, found[0]) if found else None

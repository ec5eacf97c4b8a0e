"""Reads one ignore file, and finds damaged rules. `IgnoreFile` in `moor` decides alike."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import NamedTuple

from . import _ignore
from ._errors import MoorageError

BYTES_MAX = 8 << 20
LINES_MAX = 200_000
_INVISIBLE = " \t\v\f\xa0\u1680\u202f\u205f\u3000" + "".join(map(chr, range(0x2000, 0x200C)))


class Flaw(NamedTuple):
    """A line that does not work as it appears to. It stops an upload only if that would contain a match."""

    intended: _ignore.Rule
    file: Path
    cause: str

    def uploading(self, path: str) -> MoorageError:
        return _invalid(self.file, f"{self.cause}, so {path!r} would be uploaded")


class IgnoreFile(NamedTuple):
    file: Path
    rules: list[_ignore.Rule]
    flaws: list[Flaw]
    readable_by_git: bool  # false for lines that end in a carriage return alone

    def flaws_for_git(self) -> list[Flaw]:
        """Returns the flaws of a file whose rules git applies in our place."""
        if self.readable_by_git:
            return self.flaws
        cause = "git cannot read its line endings"
        return [Flaw(rule, self.file, cause) for rule in self.rules if not rule.negated]


def read(file: Path | None, base: str) -> IgnoreFile:
    if not file or not os.path.isfile(file):
        return IgnoreFile(Path(), [], [], True)
    with file.open("rb") as stream:
        data = stream.read(BYTES_MAX + 1)
    text = data.decode("utf-8-sig", "replace")
    lines = re.split(r"\r\n?|\n", text.rstrip("\r\n"))
    if len(data) > BYTES_MAX or len(lines) > LINES_MAX:
        raise MoorageError(
            f"Cannot use the ignore file '{file}': it exceeds the limit of {BYTES_MAX >> 20} MiB or {LINES_MAX} lines."
            " Replace lists of files with patterns."
        )
    for number, line in enumerate(lines, 1):
        if "\0" in line or ("\ufffd" in line and not line.startswith("#")):
            raise _invalid(file, f"line {number} is not valid UTF-8")
    flaws = [flaw for number, line in enumerate(lines, 1) for flaw in _flaws(file, base, number, line)]
    return IgnoreFile(file, _ignore.parse(base, text), flaws, len(lines) < 2 or "\n" in text)


def _flaws(file: Path, base: str, number: int, line: str) -> list[Flaw]:
    visible = line.replace("\ufeff", "").rstrip(_INVISIBLE)
    if visible == line.rstrip(" "):
        return []
    cause = f"a tab or another invisible character is part of the pattern in line {number}"
    return [Flaw(rule, file, cause) for rule in _ignore.parse(base, visible) if not rule.negated]


def _invalid(file: Path, cause: str) -> MoorageError:
    return MoorageError(f"Cannot use the ignore file '{file}': {cause}. Type the rule again, and save it as UTF-8.")

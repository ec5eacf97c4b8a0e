"""Selects the local files that uv needs for some requirements. The CLI's PythonSource has the same rules."""

from __future__ import annotations

import itertools
import os
import re
from pathlib import Path
from typing import NamedTuple

from ._errors import MoorageError

FILES_MAX = 100
FILE_BYTES_MAX = 16 << 20
INCLUDE = re.compile(r"""(?:-r|-c|--requirement(?=[\s=])|--constraint(?=[\s=]))[\s=]*["']?([^"']+)["']?""")
NOT_LOCAL = re.compile(r"(?<![\w+])(?!file://\$)[\w+]+://\S*|(?<![^\s=])/\S*|;.*")  # URLs, the agent's paths, markers
LOCAL_LINE = re.compile(r"^(-e|--editable|-f|--find-links)[\s=]*[^\s=]|(^|[\s@])\.|/|file:|\.(whl|zip|tar\.gz)\s*$")
LOCAL_TOML = re.compile(
    r"\[build-system]|\b(path|dynamic|find-links)\s*=|\bpackage\s*=\s*true|uv\.workspace|\bworkspace\s*=|file:"
)
ABOVE = re.compile(r"""["':]\.\.[/"']|\bworkspace\s*=""")


class Source(NamedTuple):
    root: Path
    entry: str
    files: dict[str, bytes]  # Empty if there are local packages, so that all of the root is sent.


def read(given: str) -> Source:
    """Reads a requirements file, pyproject.toml, uv.lock or script, relative to the current directory."""
    file = Path(os.path.abspath(given))
    content = _content(file)
    widest = Path.cwd() if file.is_relative_to(Path.cwd()) else file.parent
    files: dict[str, bytes] = {}
    if file.suffix == ".py":
        toml = _metadata(file, _text(content))
        files = {file.name: toml.encode(), **_existing(file.parent, file.name + ".lock", "uv.toml")}
    elif file.name in ("pyproject.toml", "uv.lock"):
        toml = _text(_content(file.with_name("pyproject.toml")))
        files = _existing(file.parent, "pyproject.toml", "uv.lock", "uv.toml")
    else:
        local = _add_requirements(widest, file, files)
        files.update(_existing(widest, "uv.toml"))
        return Source(widest, file.relative_to(widest).as_posix(), {} if local else files)
    if not LOCAL_TOML.search(toml):
        return Source(file.parent, file.name, files)
    root = widest if ABOVE.search(toml) else file.parent
    return Source(root, file.relative_to(root).as_posix(), {})


def _metadata(script: Path, text: str) -> str:
    lines = itertools.dropwhile(lambda line: line != "# /// script", map(str.rstrip, text.splitlines()))
    block = list(itertools.takewhile(lambda line: line.startswith("#"), lines))
    if "# ///" not in block:
        raise _refused(script, "it has no inline metadata, which begins with '# /// script' and ends with '# ///'")
    return "".join(line + "\n" for line in block[: len(block) - block[::-1].index("# ///")])


def _add_requirements(root: Path, file: Path, files: dict[str, bytes]) -> bool:
    """Adds a file and those that it includes, and returns whether any of them names a local package."""
    if not file.is_relative_to(root):
        raise _refused(file, f"the included file is outside '{root}'")
    name = file.relative_to(root).as_posix()
    if name in files:
        return False
    if len(files) == FILES_MAX:
        raise _refused(file, f"the requirements include more than {FILES_MAX} files")
    files[name] = _content(file)
    local = False
    for raw in re.sub(r"\\\r?\n", " ", _text(files[name])).splitlines():
        line = re.sub(r"(^|\s)#.*", "", raw).strip()
        if not (include := INCLUDE.fullmatch(line)):
            local |= bool(LOCAL_LINE.search(NOT_LOCAL.sub("", line)))
        elif "://" not in include[1]:
            local |= _add_requirements(root, Path(os.path.normpath(file.parent / include[1])), files)
    return local


def _existing(directory: Path, *names: str) -> dict[str, bytes]:
    return {name: _content(directory / name) for name in names if (directory / name).exists()}


def _content(file: Path) -> bytes:
    if not file.exists():
        raise _refused(file, "it does not exist")
    if not file.is_file() or not os.access(file, os.R_OK) or file.stat().st_size > FILE_BYTES_MAX:
        raise _refused(file, "it is not a readable file of at most 16 MiB")
    return file.read_bytes()


def _text(content: bytes) -> str:
    wide = content[:2] in (b"\xff\xfe", b"\xfe\xff")
    return content.decode("utf-16" if wide else "utf-8-sig", "replace")


def _refused(file: Path, cause: str) -> MoorageError:
    return MoorageError(
        f"Cannot read the Python requirements '{file}': {cause}. "
        "Name a requirements file, pyproject.toml, uv.lock, or script with inline metadata."
    )

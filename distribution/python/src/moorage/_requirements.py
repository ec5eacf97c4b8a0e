"""Selects the local files that uv needs for some requirements. The CLI's PythonSource has the same rules."""

from __future__ import annotations

import itertools
import json
import os
import re
from pathlib import Path
from typing import NamedTuple

from ._errors import MoorageError
from ._local_packages import LocalPackages

FILES_MAX = 100
FILE_BYTES_MAX = 16 << 20
INCLUDE = re.compile(r"""(?:-r|-c|--requirement(?=[\s=])|--constraint(?=[\s=]))[\s=]*["']?([^"']+)["']?""")
NOT_LOCAL = re.compile(r"(?<![\w+])(?!file://\$)[\w+]+://\S*|(?<![^\s=])/\S*|;.*")  # URLs, the agent's paths, markers
LOCAL_LINE = re.compile(r"^(-e|--editable|-f|--find-links)[\s=]*[^\s=]|(^|[\s@])\.|/|file:|\.(whl|zip|tar\.gz)\s*$")
LOCAL_TOML = re.compile(
    r"\[build-system]|\b(path|dynamic|find-links)\s*=|\bpackage\s*=\s*true|uv\.workspace|\bworkspace\s*=|file:"
    r"""|\burl\s*=\s*["']\."""
)
ABOVE = re.compile(r"""["':]\.\.[/"']|\bworkspace\s*=""")


class Source(NamedTuple):
    root: Path  # contains everything; the texts below are relative to it
    directory: str  # in which pip would run
    entry: str
    files: dict[str, bytes]  # the content to send; empty if there are local packages
    paths: list[str]  # the files and directories to send if there are local packages
    projects: list[Path]


def read(given: str) -> Source:
    """Reads a requirements file, pyproject.toml, uv.lock or script, relative to the current directory."""
    file = Path(os.path.abspath(given))
    text = text_of(file)
    widest = Path.cwd() if file.is_relative_to(Path.cwd()) else file.parent
    files: dict[Path, bytes] = {}
    packages = LocalPackages()
    if file.suffix == ".py":
        toml = _metadata(file, text)
        files = {file: toml.encode(), **_existing(file.parent, file.name + ".lock")}
    elif file.name in ("pyproject.toml", "uv.lock"):
        toml = text_of(file.with_name("pyproject.toml"))
        files = _existing(file.parent, "pyproject.toml", "uv.lock")
        packages.add_project(file.parent)
        if workspace := _workspace_of(file.parent):
            packages.add_project(workspace)
            files.update(_existing(workspace, "uv.lock", "uv.toml"))
            toml += "\nworkspace = true"
    else:
        local = _add_requirements(widest, file, files, packages)
        local |= _add_settings(widest, files, packages)
        return _source(widest, file, files, packages, local)
    packages.add_toml(toml, file.parent)
    local = _add_settings(file.parent, files, packages) or bool(LOCAL_TOML.search(toml))
    return _source(widest if local and ABOVE.search(toml) else file.parent, file, files, packages, local)


def _source(directory: Path, entry: Path, files: dict[Path, bytes], packages: LocalPackages, local: bool) -> Source:
    needed = [directory, *files, *(packages.projects | packages.files if local else ())]
    root = Path(os.path.commonpath(needed))

    def relative(path: Path) -> str:
        return "/".join(path.relative_to(root).parts)

    if local:
        paths = [relative(path) for path in needed]
        return Source(root, relative(directory), relative(entry), {}, paths, sorted(packages.projects))
    contents = {relative(path): content for path, content in files.items()}
    return Source(root, relative(directory), relative(entry), contents, [], [])


def _workspace_of(project: Path) -> Path | None:
    """As in uv, only the nearest project above can be the workspace. It has the lock of all its members."""
    above = next((one for one in project.parents if (one / "pyproject.toml").is_file()), None)
    return above if above and "uv.workspace" in text_of(above / "pyproject.toml") else None


def _add_settings(directory: Path, files: dict[Path, bytes], packages: LocalPackages) -> bool:
    """Adds uv.toml, and returns whether it names local packages."""
    before = len(packages.files)
    for file, content in _existing(directory, "uv.toml").items():
        files[file] = content
        packages.add_toml(text_of(file), directory)
    return len(packages.files) > before


def _metadata(script: Path, text: str) -> str:
    lines = itertools.dropwhile(lambda line: line != "# /// script", map(str.rstrip, text.splitlines()))
    block = list(itertools.takewhile(lambda line: line.startswith("#"), lines))
    if "# ///" not in block:
        raise _refused(script, "it has no inline metadata, which begins with '# /// script' and ends with '# ///'")
    return "".join(line + "\n" for line in block[: len(block) - block[::-1].index("# ///")])


def _add_requirements(base: Path, file: Path, files: dict[Path, bytes], packages: LocalPackages) -> bool:
    """Adds a file and those that it includes, and returns whether any of them names a local package."""
    if file in files:
        return False
    if len(files) == FILES_MAX:
        raise _refused(file, f"the requirements include more than {FILES_MAX} files")
    files[file] = _content(file)
    local = False
    for raw in re.sub(r"\\\r?\n", " ", text_of(file)).splitlines():
        line = re.sub(r"(^|\s)#.*", "", raw).strip()
        rest = NOT_LOCAL.sub("", line)
        if include := INCLUDE.fullmatch(line):
            if "://" not in include[1]:
                local |= _add_requirements(base, Path(os.path.normpath(file.parent / include[1])), files, packages)
        elif LOCAL_LINE.search(re.sub(r"\s--hash.*", "", rest)):
            local = True
            packages.add_line(rest, base, file)
    return local


def _existing(directory: Path, *names: str) -> dict[Path, bytes]:
    return {directory / name: _content(directory / name) for name in names if (directory / name).exists()}


def _content(file: Path) -> bytes:
    if not file.exists():
        raise _refused(file, "it does not exist")
    if not file.is_file() or not os.access(file, os.R_OK) or file.stat().st_size > FILE_BYTES_MAX:
        raise _refused(file, "it is not a readable file of at most 16 MiB")
    return file.read_bytes()


def text_of(file: Path) -> str:
    """PowerShell writes the output of `pip freeze` in UTF-16."""
    content = _content(file)
    return content.decode(json.detect_encoding(content), "replace")


def _refused(file: Path, cause: str) -> MoorageError:
    return MoorageError(
        f"Cannot read the Python requirements '{file}': {cause}. "
        "Name a requirements file, pyproject.toml, uv.lock, or script with inline metadata."
    )

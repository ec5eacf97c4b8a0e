"""Saves a task's outputs. The task chooses the archive's names, so no link is followed on either side."""

from __future__ import annotations

import filecmp
import os
import re
import shutil
import tarfile
import tempfile
import warnings
from collections.abc import Iterable
from pathlib import Path
from typing import IO

from ._errors import MoorageError

ENTRIES_MAX = 1_000_000
EXPANDED_BYTES_MAX = 64 << 30  # Hard links and sparse files take almost no room in an archive.
_PREFIX = "moor-outputs-"
_CREATE = os.O_WRONLY | os.O_CREAT | os.O_EXCL | getattr(os, "O_BINARY", 0)


def save(
    archives: Iterable[tuple[int, IO[bytes]]], declared: list[str], directory: Path, overwrite: bool
) -> list[Path]:
    """Merges the archives of these indexes. Changes no local file unless all outputs fit. Returns the saved files.

    Where the archives differ, the first gets the place, and the other versions stay in a new directory.
    """
    directory.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=_PREFIX, dir=directory) as name:
        staging = Path(name, "merged")
        paths: dict[str, None] = {}
        conflicts: dict[Path, str] = {}
        for index, archive in archives:
            own = Path(name, str(index))
            for path in _extract_whole(archive, declared, own):
                if _has_plain_parents(staging, path) and _fits(own / path, staging / path, overwrite=False):
                    _move(own / path, staging / path)
                    paths[path] = None
                else:
                    conflicts.setdefault(own, path)
        for path in paths:
            if not _has_plain_parents(directory, path) or not _fits(staging / path, directory / path, overwrite):
                raise MoorageError(
                    f"Cannot save the output {path!r}: a file or link in '{directory}' is in the way. "
                    "Move it or choose another directory; overwrite=True replaces files."
                )
        files = [directory / path for path in paths if _move(staging / path, directory / path)]
        if conflicts:
            versions = Path(tempfile.mkdtemp(prefix=_PREFIX, dir=directory))
            kept = {own.replace(versions / own.name): path for own, path in conflicts.items()}
            for own, path in kept.items():
                warnings.warn(f"Task {own.name} has its own version of {path!r}. See '{own}'.", stacklevel=1)
        return files


def _move(source: Path, target: Path) -> bool:
    """Moves a file or link, or creates a directory. Returns False for a directory."""
    is_directory = _is_directory(source)
    (target if is_directory else target.parent).mkdir(parents=True, exist_ok=True)
    if not is_directory:
        source.replace(target)
    return not is_directory


def _extract_whole(archive: IO[bytes], declared: list[str], staging: Path) -> list[str]:
    try:
        return _extract(archive, declared, staging)
    except tarfile.TarError as error:
        raise MoorageError(f"Cannot save the outputs: their archive is damaged ({error}). Rerun the job.") from None


def _extract(archive: IO[bytes], declared: list[str], staging: Path) -> list[str]:
    def checked(name: str) -> str:
        path = re.sub(r"^(\./)+|/+$", "", name)
        within = any((path + "/").startswith(output + "/") for output in declared)
        if not (within and _is_inside(path) and _has_plain_parents(staging, path)):
            raise MoorageError(f"Cannot save the outputs: {name!r} is not inside a declared output.")
        return path

    expanded = 0

    def expand(size: int) -> None:
        nonlocal expanded
        expanded += max(0, size)
        if expanded > EXPANDED_BYTES_MAX:
            limit = f"the limit of {EXPANDED_BYTES_MAX >> 30} GiB"
            raise MoorageError(f"Cannot save the outputs: their hard links and sparse files exceed {limit}.")

    paths: dict[str, None] = {}
    with tarfile.open(fileobj=archive, mode="r|", encoding="utf-8") as tar:
        for count, member in enumerate(tar):
            if count == ENTRIES_MAX:
                raise MoorageError(f"Cannot save the outputs: they have more than {ENTRIES_MAX} files.")
            path = checked(member.name)
            file = staging / path
            if os.path.lexists(file):
                if path in paths or (member.isdir() and _is_directory(file)):
                    continue  # One output can be inside another.
                raise MoorageError(f"Cannot save the output {path!r}: another has the same name on this system.")
            file.parent.mkdir(parents=True, exist_ok=True)
            if member.isdir():
                file.mkdir()
            elif member.isreg() and (content := tar.extractfile(member)):
                expand(member.size if member.issparse() else 0)
                with open(os.open(file, _CREATE, 0o777 if member.mode & 0o100 else 0o666), "wb") as out:
                    shutil.copyfileobj(content, out)
            elif member.islnk() and (original := staging / checked(member.linkname)).is_file():
                if original.is_symlink():
                    raise MoorageError(f"Cannot save the output {path!r}: it is a hard link to a link.")
                expand(original.stat().st_size)
                shutil.copy(original, file)
            elif not (member.issym() and _link(file, path, member.linkname)):
                warnings.warn(f"Skipped {path!r}: it is a special file, or a link that is not safe here.", stacklevel=1)
                continue
            paths[path] = None
    return list(paths)


def _link(file: Path, path: str, target: str) -> bool:
    """The target may go up only at its start, because after another link, '..' could lead anywhere."""
    names = target.removeprefix("./").removesuffix("/").split("/")
    up = next((count for count, name in enumerate(names) if name != ".."), len(names))
    if up > path.count("/") or not (up == len(names) or names == ["."] or _is_inside("/".join(names[up:]))):
        return False
    try:
        file.symlink_to(target)
    except OSError:  # Windows needs a privilege for links.
        return False
    return True


def _is_inside(path: str) -> bool:
    forbidden = "\0" if os.name == "posix" else r"[\0\\:]|[. ](/|$)"
    return not re.search(forbidden, path) and not {"", ".", ".."} & set(path.split("/"))


def _is_directory(path: Path) -> bool:
    return path.is_dir() and not path.is_symlink()


def _has_plain_parents(root: Path, path: str) -> bool:
    return all(_is_directory(root / up) or not os.path.lexists(root / up) for up in list(Path(path).parents)[:-1])


def _fits(result: Path, local: Path, overwrite: bool) -> bool:
    if not os.path.lexists(local):
        return True
    if _is_directory(result) or _is_directory(local):
        return _is_directory(result) and _is_directory(local)
    if result.is_symlink() or local.is_symlink():
        return overwrite or (result.is_symlink() and local.is_symlink() and result.readlink() == local.readlink())
    return overwrite or filecmp.cmp(result, local, shallow=False)

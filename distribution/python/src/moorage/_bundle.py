"""Uploads files as a bundle. The order and the parts are those of `moor`, so both share what a role has stored."""

from __future__ import annotations

import hashlib
import io
import os
import posixpath
import re
import stat
import struct
import warnings
import zlib
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from ._errors import MoorageError
from ._exclusions import Exclusions
from ._transport import Transport, url

ENTRIES_MAX = 200_000
LINKS_MAX = 10_000
PATH_BYTES_MAX = 1_024
PART_BYTES_MAX = 4 << 20
SEGMENT_BYTES = 1 << 20
ROUNDS_MAX = 3
NAMED_MAX = 10
# The files of editors and the caches of tools, which no program misses.
DISPOSABLE = re.compile(
    r"__pycache__|\.(\w+_cache|cache|idea|vscode|DS_Store|ipynb_checkpoints|tox|nox|coverage)"
    r"|.*(\.(py[co]|egg-info|log|swp)|~)"
)


class Entry(NamedTuple):
    kind: bytes  # d, f, x or l
    path: str
    size: int
    content: Path | bytes

    def header(self) -> bytes:
        name = self.path.encode()
        return self.kind + struct.pack(">H", len(name)) + name + struct.pack(">Q", self.size)

    def total(self) -> int:
        return len(self.header()) + self.size


def scan(directory: Path, omitted: Sequence[str] = ()) -> list[Entry]:
    """Lists a directory without what git and .moorignore exclude. It follows no link."""
    root = directory.resolve()
    if not root.is_dir():
        raise MoorageError(f"Cannot upload '{directory}': it is not a directory. Name a local directory, such as '.'.")
    omitted = [Path(path).as_posix() for path in omitted]
    listing = _Listing(root)
    listing.visit(root, root, "", Exclusions(root, omitted))
    return listing.finish() + _output_directories(root, omitted, set(listing.entries))


def scan_paths(root: Path, paths: Sequence[str], generated: Mapping[str, bytes]) -> list[Entry]:
    """Lists parts of a directory, even if they are ignored or are links. The ignore rules apply inside them."""
    listing = _Listing(root.resolve(), paths)
    for path in sorted(set(paths), key=_utf16):
        listing.add_named(path)
    for path in sorted(generated, key=_utf16):
        listing.add(Entry(b"f", path, len(generated[path]), generated[path]))
    return listing.finish()


def _utf16(name: str) -> bytes:
    return name.encode("utf-16-be", "replace")


def _output_directories(root: Path, outputs: Sequence[str], listed: set[str]) -> list[Entry]:
    """A program expects the local directories of its outputs, even if their contents are not sent."""
    found = []
    for output in outputs:
        path = ""
        for name in output.split("/"):
            path += name
            if name in ("", "..") or (root / path).is_symlink() or not (root / path).is_dir():
                break
            if path not in listed:
                listed.add(path)
                found.append(Entry(b"d", path, 0, b""))
            path += "/"
    return found


def _refused(path: Path, cause: str) -> MoorageError:
    return MoorageError(f"Cannot upload {str(path)!r}: {cause}. Leave files out with .moorignore.")


class _Listing:
    def __init__(self, root: Path, named: Sequence[str] = ()) -> None:
        self.entries: dict[str, Entry] = {}
        self._root = root
        self._named = named
        self._ignored: list[str] = []
        self._env_files: list[str] = []

    def add(self, entry: Entry) -> None:
        self.entries[entry.path] = entry
        if len(self.entries) > ENTRIES_MAX:
            raise _refused(self._root, f"it has more than {ENTRIES_MAX} files and directories")

    def add_named(self, path: str) -> None:
        names = path.split("/")
        for count in range(1, len(names) + 1):
            part = "/".join(names[:count])
            if (listed := self.entries.get(part)) and listed.kind == b"l" and isinstance(listed.content, bytes):
                target = posixpath.normpath("/".join([*names[: count - 1], listed.content.decode(), *names[count:]]))
                self.add_named("" if target == "." else target)
                return
            if part != path:
                self.add(Entry(b"d", part, 0, b""))
        if path in self.entries:
            return
        real = (self._root / path).resolve()
        if not real.is_dir():
            self._add_file(real, path)
            return
        if path:
            self.add(Entry(b"d", path, 0, b""))
        self.visit(real, real, path and path + "/", Exclusions(real, ()))

    def visit(self, tree: Path, directory: Path, base: str, exclusions: Exclusions) -> None:
        """Lists a directory of `tree`, out of which no link may lead."""
        for name in sorted(os.listdir(directory), key=_utf16):
            file = directory / name
            is_directory = stat.S_ISDIR(file.lstat().st_mode)
            if exclusions.excludes(name, is_directory):
                if exclusions.excludes_incidentally(name, is_directory) and not _is_disposable(file):
                    self._ignored.append(base + name)
            elif exclusions.withholds(name, is_directory):
                self._env_files.append(base + name)
            else:
                self._add(tree, file, base + name, exclusions)

    def finish(self) -> list[Entry]:
        """Names what only git's rules leave out. It often holds passwords, but a program may need it."""
        if sum(entry.kind == b"l" for entry in self.entries.values()) > LINKS_MAX:
            raise _refused(self._root, f"it has more than {LINKS_MAX} links")
        self._warn("what git ignores", self._ignored)
        self._warn("files that may hold passwords", self._env_files)
        return list(self.entries.values())

    def _warn(self, what: str, paths: list[str]) -> None:
        if missing := sorted((one for one in paths if one not in self.entries), key=lambda one: one.count("/")):
            named = ", ".join(f"'{path}'" for path in missing[:NAMED_MAX])
            more = f" and {len(missing) - NAMED_MAX} more" if len(missing) > NAMED_MAX else ""
            warnings.warn(
                f"The upload lacks {what}: {named}{more}. "
                "In .moorignore, '!PATH' sends one, and 'PATH' leaves it out silently.",
                stacklevel=1,
            )

    def _add(self, tree: Path, file: Path, path: str, exclusions: Exclusions) -> None:
        info = file.lstat()
        if re.search("[\ud800-\udfff]", path) or len(path.encode()) > PATH_BYTES_MAX:
            raise _refused(file, f"its path is not UTF-8 or exceeds {PATH_BYTES_MAX} bytes")
        if path in ("stdout", "stderr") or path.startswith(".moorage-"):
            warnings.warn(f"Skipped '{path}': the name is reserved in a sandbox.", stacklevel=1)
        elif stat.S_ISREG(info.st_mode):
            if path.endswith("/pyvenv.cfg"):
                warnings.warn(
                    f"The upload includes the virtual environment '{posixpath.dirname(path)}', which rarely works "
                    "on another machine. List it in .moorignore.",
                    stacklevel=1,
                )
            self._add_file(file, path)
        elif stat.S_ISDIR(info.st_mode) and not getattr(info, "st_reparse_tag", 0) & 0x20000000:  # not a junction
            self.add(Entry(b"d", path, 0, b""))
            self.visit(tree, file, path + "/", exclusions.inside(file))
        elif file.is_symlink() and (to := Path(os.path.normpath(file.parent / file.readlink()))).is_relative_to(tree):
            target = os.path.relpath(to, file.parent).replace(os.sep, "/").encode()
            self.add(Entry(b"l", path, len(target), target))
        elif not any(f"{one}/".startswith(f"{path}/") for one in self._named):
            warnings.warn(f"Skipped '{path}': it is a special file, or a link out of the directory.", stacklevel=1)

    def _add_file(self, file: Path, path: str) -> None:
        info = file.lstat()
        self.add(Entry(b"x" if _is_executable(file, info) else b"f", path, info.st_size, file))


def _is_disposable(file: Path) -> bool:
    return bool(DISPOSABLE.fullmatch(file.name)) or os.path.exists(file / "pyvenv.cfg")


def _is_executable(file: Path, info: os.stat_result) -> bool:
    if os.name == "posix":
        return bool(info.st_mode & stat.S_IXUSR)
    with file.open("rb") as content:
        return content.read(2) == b"#!"


def parts(entries: list[Entry]) -> Iterator[bytes]:
    """A large file gets parts of its own. A small one ends a part with a probability that grows with its size."""
    pending = bytearray()
    for following, entry in enumerate(entries, 1):
        pending += entry.header()
        size = 0
        with io.BytesIO(entry.content) if isinstance(entry.content, bytes) else entry.content.open("rb") as content:
            while True:
                while len(pending) > PART_BYTES_MAX:
                    yield bytes(pending[:PART_BYTES_MAX])
                    del pending[:PART_BYTES_MAX]
                if not (block := content.read(SEGMENT_BYTES)):
                    break
                pending += block
                size += len(block)
        if size != entry.size:
            raise _refused(Path(entry.path), "it changed while it was being read")
        ends = following == len(entries) or entries[following].total() >= SEGMENT_BYTES
        if ends or zlib.crc32(entry.path.encode()) % SEGMENT_BYTES < entry.total():
            yield bytes(pending)
            pending.clear()


def check_size(transport: Transport, entries: list[Entry], what: str, advice: str) -> None:
    limit = transport.json("GET", url("bundle-limits"))["bundleBytes"]
    if (total := sum(entry.total() for entry in entries)) > limit:
        largest = ", ".join(f"'{one.path}' ({one.size:,})" for one in sorted(entries, key=lambda one: -one.size)[:5])
        raise MoorageError(
            f"Cannot upload {what}: {total:,} bytes exceed the limit of {limit:,}. The largest files are {largest}. "
            f"{advice}, or ask an operator to raise the setting 'bundle-max'."
        )


def upload(transport: Transport, entries: list[Entry], role: str | None, what: str, advice: str) -> str:
    """Sends the parts that the role lacks, and returns the bundle's ID."""
    check_size(transport, entries, what, advice)
    listed = [{"sha256": hashlib.sha256(part).hexdigest(), "size": len(part)} for part in parts(entries)]
    for _ in range(ROUNDS_MAX):
        bundle = transport.json("POST", url("bundles", role=role), {"parts": listed})
        if not (missing := set(bundle["missing"])):
            return str(bundle["id"])
        for expected, part in zip(listed, parts(entries)):
            if (digest := str(expected["sha256"])) in missing:
                if hashlib.sha256(part).hexdigest() != digest:
                    raise MoorageError(f"Cannot upload {what}: a file changed during the upload. Retry.")
                transport.request("PUT", url("bundle-parts", digest, role=role), part)
                missing.remove(digest)
    raise MoorageError(f"Cannot upload {what}: the master's store does not keep it. Ask an operator to check it.")

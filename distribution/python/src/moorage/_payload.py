"""Packs a function and its arguments for `_worker`, and unpacks what that returns."""

from __future__ import annotations

import importlib
import io
import itertools
import json
import pickle
import sys
import tarfile
import types
from pathlib import Path
from typing import Any

from ._bundle import Entry
from ._errors import MoorageError, RemoteError


class _Pickler(pickle.Pickler):
    uses_script = False

    def reducer_override(self, value: Any) -> Any:
        self.uses_script |= getattr(value, "__module__", None) == "__main__"
        return NotImplemented


class _Unpickler(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        return super().find_class("__main__" if module == "__mp_main__" else module, name)


def pack(values: list[Any], workdir: Path | None) -> list[Entry]:
    """Returns the files for a function and its chunks. They include the packages that the agent may lack."""
    main = sys.modules["__main__"]
    call: dict[str, Any] = {"python": ".".join(map(str, sys.version_info[:2])), "pickler": "pickle", "script": None}
    files = {"run.py": Path(__file__).with_name("_worker.py").read_bytes()}
    packages = [sys.modules["moorage"]]
    try:
        pickles, uses_script = zip(*map(_by_name, values))
        if any(uses_script):
            script = Path(getattr(main, "__file__", "")).resolve()
            if not script.is_file():
                raise pickle.PicklingError("it uses definitions of an interactive session")
            path = script.relative_to(workdir).as_posix() if workdir and workdir in script.parents else script.name
            call.update(script=path, package=main.__package__ or "")
            files["script"] = script.read_bytes()
    except (pickle.PicklingError, AttributeError, TypeError) as error:
        try:
            packages.append(importlib.import_module("cloudpickle"))
        except ImportError:
            raise MoorageError(
                f"Cannot send the function or its arguments: {error}. Define functions at the top level of a file, "
                "or install cloudpickle here for lambdas, closures and notebooks."
            ) from error
        call["pickler"] = "cloudpickle"
        pickles = tuple(map(packages[-1].dumps, values))
    call["offsets"] = list(itertools.accumulate(map(len, pickles)))
    files.update({"call.json": json.dumps(call).encode(), "arguments": b"".join(pickles)})
    entries = [Entry(b"f", name, len(content), content) for name, content in files.items()]
    return [entry for package in packages for entry in _sources(package)] + entries


def _by_name(value: Any) -> tuple[bytes, bool]:
    out = io.BytesIO()
    pickler = _Pickler(out)
    pickler.dump(value)
    return out.getvalue(), pickler.uses_script


def _sources(package: types.ModuleType) -> list[Entry]:
    files = sorted(Path(package.__path__[0]).glob("*.py"))
    entries = [Entry(b"f", f"{package.__name__}/{file.name}", file.stat().st_size, file) for file in files]
    return [Entry(b"d", package.__name__, 0, b""), *entries]


def unpack(data: bytes, archived: bool = True) -> tuple[list[Any], BaseException | None]:
    """Returns the values of a chunk's calls up to the first that raised, and that exception."""
    if archived:
        with tarfile.open(fileobj=io.BytesIO(data), mode="r:") as tar:
            data = (tar.extractfile(tar.getmembers()[0]) or io.BytesIO()).read()
    pickles, error, trace = pickle.loads(data)
    values = [_Unpickler(io.BytesIO(value)).load() for value in pickles]
    if not trace:
        return values, None
    remote = RemoteError("\n" + trace.rstrip())
    try:
        raised = _Unpickler(io.BytesIO(error)).load()
    except Exception:  # Not every exception can be created again.
        return values, remote
    raised.__cause__ = remote
    return values, raised

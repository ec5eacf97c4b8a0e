"""Runs one chunk of an executor's calls on an agent. It is a script and needs only the standard library."""

import importlib.util
import json
import linecache
import os
import pickle
import sys
import traceback
import types

DIRECTORY = "moor-call"
RESULT = "moor-result"


def import_script(path: str, package: str) -> None:
    """Like multiprocessing, it uses another name than __main__, so that the script's main block does not run."""
    script = types.ModuleType("__mp_main__")
    script.__dict__.update(__file__=os.path.abspath(path), __package__=package, __moorage_importing__=True)
    sys.modules["__main__"] = sys.modules["__mp_main__"] = script
    if not package:
        sys.path.insert(0, os.path.dirname(os.path.abspath(path)))
    with open(os.path.join(DIRECTORY, "script"), "rb") as source:
        text = importlib.util.decode_source(source.read())
    linecache.cache[path] = (len(text), None, text.splitlines(True), path)  # for tracebacks
    exec(compile(text, path, "exec", dont_inherit=True), script.__dict__)
    del script.__dict__["__moorage_importing__"]


def main() -> None:
    with open(os.path.join(DIRECTORY, "call.json")) as text:
        call = json.load(text)
    version = ".".join(map(str, sys.version_info[:2]))
    if version != call["python"]:
        wanted = call["python"]
        sys.exit(f"The client has Python {wanted}, but the task has {version}. Set the executor's 'python' or 'image'.")
    result_file = os.environ.get("MOORAGE_RESULT") or os.path.abspath(RESULT)
    sys.path.insert(0, os.getcwd())
    index = int(os.environ["MOORAGE_INDEX"])
    with open(os.path.join(DIRECTORY, "arguments"), "rb") as file:
        function = file.read(call["offsets"][0])
        file.seek(call["offsets"][index])
        chunk = file.read(call["offsets"][index + 1] - call["offsets"][index])
    dumps = importlib.import_module(call["pickler"]).dumps
    values, error, trace = [], b"", ""
    try:
        if call["script"]:
            import_script(call["script"], call["package"])
        run = pickle.loads(function)
        for arguments in pickle.loads(chunk):
            values.append(dumps(run(*arguments)))
    except BaseException as raised:
        trace = traceback.format_exc()
        try:
            error = dumps(raised)
        except Exception:  # The client raises the traceback instead.
            error = b""
    with open(result_file, "wb") as out:
        pickle.dump((values, error, trace), out)


if __name__ == "__main__":
    main()

"""Resolves requirements to a pylock.toml, and installs one. It runs under moorage-python, on Python 3.8 or newer."""

from __future__ import annotations

import hashlib
import json
import os
import re
import subprocess
import sys
import urllib.parse
from pathlib import Path

SOURCE = Path("source").resolve()
STORED = Path("lock/pylock.toml")
RESULT = Path("pylock.toml")
VARIABLE = re.compile(r"\$\{([A-Za-z_]\w*)\}")
LOGIN = re.compile(r"(https?://)([^\s/@\"']+)@([^\s/\"']+)")
DECLARATIONS = ("pyproject.toml", "uv.toml", "uv.lock", "*.py.lock", "setup.py", "setup.cfg")
INCLUDES = ("*.txt", "*.in", "*.lock", "*.pip")
ARCHIVES = ("*.whl", "*.tar.gz", "*.zip")
SECRET_LENGTH_MIN = 8


def uv(directory: Path, *arguments: str) -> None:
    command = [os.environ["UV"], *arguments]
    code = subprocess.run(command, cwd=directory, stdout=subprocess.DEVNULL, check=False).returncode
    if code < 0:
        sys.exit(f"uv was killed by signal {-code}.")
    if code:
        sys.exit(code)


def files(patterns: tuple[str, ...]) -> set[Path]:
    return {path for pattern in patterns for path in SOURCE.rglob(pattern) if path.is_file()}


def declarations(file: Path) -> dict[Path, str]:
    """Returns the text of the files that declare packages, and of those that they mention."""
    found: dict[Path, str] = {}
    includes = files(INCLUDES)
    pending = files(DECLARATIONS) | {file}
    while pending:
        content = (path := pending.pop()).read_bytes()
        found[path] = content.decode("utf-16" if content[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8", "replace")
        pending |= {other for other in includes if other not in found and other.name in found[path]}
    return found


def fingerprint(declaring: set[Path], arguments: list[str]) -> str:
    """Returns a digest of everything that decides the versions. The code of local packages does not."""
    digest = hashlib.sha256(json.dumps(arguments).encode())
    for path in sorted(declaring | files(ARCHIVES)):
        digest.update(os.fsencode(path.relative_to(SOURCE)) + b"\0")
        with path.open("rb") as content:
            for block in iter(lambda: content.read(1 << 20), b""):
                digest.update(block)
    return digest.hexdigest()


def lock(file: Path, extras: list[str], version: str) -> tuple[Path, str]:
    """Returns the directory to which the lock's paths are relative, and the lock."""
    project = file.name in ("pyproject.toml", "uv.lock")
    if extras and not project:
        sys.exit("Only a pyproject.toml or uv.lock has extras.")
    directory = file.parent if project or file.suffix == ".py" else SOURCE
    output = directory / "pylock.moorage.toml"
    options = ["--format=pylock.toml", "--no-header", f"--output-file={output.name}"]
    options += [f"--python={version}"] if version else []
    del os.environ["VIRTUAL_ENV"]
    if project:
        options += ["--locked"] if file.name == "uv.lock" else []
        uv(directory, "export", "--no-default-groups", *options, *(f"--extra={extra}" for extra in extras))
    elif file.suffix == ".py":
        uv(directory, "export", f"--script=./{file.name}", *options)
    else:
        uv(directory, "pip", "compile", "--universal", *options, f"./{file.relative_to(SOURCE)}")
    return directory, output.read_text("utf-8")


def with_relative_paths(text: str, directory: Path) -> str:
    """uv names the files that it finds through --find-links by their URL in this sandbox."""

    def relative(match: re.Match[str]) -> str:
        path = Path(urllib.parse.unquote(match[2]))
        inside = SOURCE in (path, *path.parents)
        return f"path = {json.dumps(os.path.relpath(path, directory), ensure_ascii=False)}" if inside else match[0]

    return re.sub(r'\b(url = "file://|path = "(?=/))([^"]*)"', relative, text)


def without_secrets(text: str, declared: str) -> str:
    """Spells logins and variables in URLs as the requirements do, so that the stored lock has no secret's value."""
    logins = {host: login for _, login, host in LOGIN.findall(declared)}
    text = LOGIN.sub(r"\1\3", text)
    for name in sorted(set(VARIABLE.findall(declared))):
        if len(os.environ.get(name, "")) >= SECRET_LENGTH_MIN:
            text = text.replace(os.environ[name], "${" + name + "}")
    for host, login in logins.items():
        text = text.replace(f"://{host}/", f"://{login}@{host}/")
    return text


def resolve(name: str, *extras: str) -> None:
    file = SOURCE / name
    version = os.environ.get("MOORAGE_PYTHON_VERSION", "")
    if not file.is_file():
        sys.exit(f"'{name}' was not uploaded. Remove it from .gitignore, or add '!{name}' to .moorignore.")
    texts = declarations(file)
    header = f"# requirements: {fingerprint(set(texts), [name, version, *extras])}\n"
    stored = STORED.read_text("utf-8") if STORED.exists() else ""
    if stored.startswith(header):
        print("The requirements are unchanged, so the versions stay.", file=sys.stderr)
        RESULT.write_text(stored, "utf-8")
        return
    lines = [line for path in sorted(texts) for line in texts[path].splitlines()]
    declared = "\n".join(line for line in lines if file.suffix == ".py" or not line.startswith("#"))
    directory, text = lock(file, list(extras), version)
    header += f"# directory: {json.dumps(str(directory.relative_to(SOURCE)))}\n"
    RESULT.write_text(header + without_secrets(with_relative_paths(text, directory), declared), "utf-8")


def install() -> None:
    text = VARIABLE.sub(lambda match: os.environ.get(match[1], match[0]), STORED.read_text("utf-8"))
    named = re.search(r"^# directory: (.*)$", text, re.MULTILINE)
    # uv reads the project's indexes there, whose names select their logins.
    directory = SOURCE / (json.loads(named[1]) if named else ".")
    (directory / "pylock.moorage.toml").write_text(text, "utf-8")
    options = ["--no-editable", "--compile-bytecode", "--link-mode=hardlink", f"--python={sys.executable}"]
    uv(directory, "pip", "install", *options, "--requirements=pylock.moorage.toml")


if __name__ == "__main__":
    if sys.argv[1] == "install":
        install()
    else:
        resolve(*sys.argv[2:])

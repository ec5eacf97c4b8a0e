"""Resolves requirements to a pylock.toml, and installs one. It runs under moorage-python, on Python 3.8 or newer."""

from __future__ import annotations

import functools
import hashlib
import http.client
import json
import os
import re
import subprocess
import sys
import urllib.parse
import urllib.request
from collections.abc import Iterator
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
FETCH_SECONDS_MAX = 60
OPTION = re.compile(r"""(--[a-z-]+|-[a-z])[\s=]*["']?([^"']*)["']?""")
HASH = re.compile(r"\s--hash[\s=]+(\w+):(\w+)")
LOCKED_FILE = re.compile(r"^(?:sdist = |archive = |wheels = \[| +)\{ .*\n", re.MULTILINE)
METADATA = re.compile(r"^# /// script\s*\n((?:#.*\n)*)# ///\s*$", re.MULTILINE)
# uv's hints name its flags, for which a workload has only variables.
FLAG = re.compile(r"`--(index-strategy|prerelease|allow-insecure-host|system-certs)(?:[ =]([^`]+))?`")
# A requirements file can have these options, but a workload has no way to pass any other.
FOREIGN_FLAG = re.compile(r"`[^`]*(?<![\w-])--(?!find-links|no-index|(extra-)?index-url|(no|only)-binary|hash)[a-z]")
OBEYED = re.compile(r"Ignoring unsupported option .*`--(pre|trusted-host)`|hint: Pass `--(pre|trusted-host)`")


def uv(directory: Path, *arguments: str) -> None:
    command = [os.environ["UV"], *arguments]
    os.environ["UV_NO_WRAP"] = "1"
    with subprocess.Popen(command, cwd=directory, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
        for raw in process.stderr or ():
            line = raw.decode("utf-8", "replace")
            if not OBEYED.search(line):
                print(reworded(line).replace(f"file://{SOURCE}/", ""), end="", file=sys.stderr, flush=True)
    code = process.returncode
    if code < 0:
        sys.exit(f"uv was killed by signal {-code}.")
    if code:
        sys.exit(code)


def reworded(line: str) -> str:
    """Replaces uv's flags with a workload's fields, and drops the sentences of a hint that cannot be followed."""
    line = FLAG.sub(as_variable, line).replace("`--python-version`", "`python.version`")
    line = line.replace(", but `--locked` was provided", "")
    if "hint: " not in line or not FOREIGN_FLAG.search(line):
        return line
    kept = [sentence for sentence in re.split(r"(?<=\.) +", line.rstrip()) if not FOREIGN_FLAG.search(sentence)]
    return " ".join(kept) + "\n" if kept else ""


def as_variable(flag: re.Match[str]) -> str:
    name = flag[1].replace("allow-", "").replace("-", "_").upper()
    return f"`env: {{UV_{name}: {flag[2] or 'true'}}}`"


def decode(content: bytes) -> str:
    return content.decode("utf-16" if content[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig", "replace")


def expand(text: str) -> str:
    return VARIABLE.sub(lambda match: os.environ.get(match[1], match[0]), text)


def requirement_lines(location: str, seen: set[str]) -> Iterator[tuple[str, str]]:
    """Yields the lines of a requirements file and of those that it includes, each with the path or URL of its file."""
    if location in seen:
        return
    seen.add(location)
    for raw in re.sub(r"\\\r?\n", " ", read(location)).splitlines():
        line = re.sub(r"(^|\s)#.*", "", raw).strip()
        option = OPTION.fullmatch(line)
        if not option or option[1] not in ("-r", "-c", "--requirement", "--constraint"):
            yield location, line
        elif "://" in location or "://" in option[2]:
            yield from requirement_lines(urllib.parse.urljoin(location, option[2]), seen)
        else:
            yield from requirement_lines(os.path.normpath(Path(location).parent / expand(option[2])), seen)


@functools.lru_cache(maxsize=None)  # noqa: UP033 - Python 3.8 lacks functools.cache.
def read(location: str) -> str:
    if "://" not in location:
        return decode(Path(location).read_bytes())
    try:
        with urllib.request.urlopen(expand(location), timeout=FETCH_SECONDS_MAX) as response:
            return decode(response.read())
    except (OSError, ValueError, http.client.HTTPException):
        # Only uv knows the logins and certificates, and it reports a file that is really missing.
        name = LOGIN.sub(r"\1\3", location)
        print(f"warning: Hashes and options in '{name}' are not applied. Copy it into the project.", file=sys.stderr)
        return ""


def options_of(file: Path) -> list[tuple[str, str]]:
    """Returns the options of a requirements file. As in pip, a directory of links may be relative to the file."""
    found = []
    for location, line in requirement_lines(str(file), set()):
        if option := OPTION.fullmatch(line):
            beside = Path(location).parent / option[2]
            links = option[1] in ("-f", "--find-links") and "://" not in location and os.path.exists(beside)
            found.append((option[1], os.path.relpath(beside, directory_of(file)) if links else option[2]))
    return found


def apply_options(options: list[tuple[str, str]], building: bool) -> list[str]:
    """Returns flags for the options that uv ignores. A lock also loses the indexes that builds need for their tools."""
    flags = [f"--allow-insecure-host={expand(value)}" for name, value in options if name == "--trusted-host"]
    if not building:
        return flags + ["--prerelease=allow" for name, _ in options if name == "--pre"][:1]
    # An index's URL may have a password, which every user could read in the arguments.
    for variable, names, separator in (
        ("UV_INDEX_URL", ("-i", "--index-url"), " "),
        ("UV_EXTRA_INDEX_URL", ("--extra-index-url",), " "),
        ("UV_FIND_LINKS", ("-f", "--find-links"), ","),
    ):
        if values := dict.fromkeys(expand(value) for name, value in options if name in names):
            os.environ.setdefault(variable, separator.join(values))
    return flags + ["--no-index" for name, _ in options if name == "--no-index"][:1]


def files(patterns: tuple[str, ...]) -> set[Path]:
    return {path for pattern in patterns for path in SOURCE.rglob(pattern) if path.is_file()}


def declarations(file: Path) -> dict[Path, str]:
    """Returns the text of the files that declare packages, and of those that they mention."""
    found: dict[Path, str] = {}
    includes = files(INCLUDES)
    pending = files(DECLARATIONS) | {file}
    while pending:
        path = pending.pop()
        found[path] = decode(path.read_bytes())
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


def is_requirements(file: Path) -> bool:
    return file.name not in ("pyproject.toml", "uv.lock") and file.suffix != ".py"


def directory_of(file: Path) -> Path:
    """Returns the directory in which uv runs, and to which the lock's paths are relative."""
    return SOURCE / os.environ.get("MOORAGE_PYTHON_DIRECTORY", "") if is_requirements(file) else file.parent


def restrict_to_linux(directory: Path) -> None:
    """Keeps uv from looking for other systems' dependencies, which a mirror may lack. Only a project can set that."""
    file = directory / "pyproject.toml"
    text = decode(file.read_bytes()) if file.exists() else ""
    if re.search(r"\benvironments\s*=|^\s*(tool\.)?uv\s*[.=]|^\s*tool\s*=", text, re.MULTILINE):
        return
    table = "[tool.uv]\nenvironments = [\"sys_platform == 'linux'\"]"
    edited, count = re.subn(r"^[ \t]*\[\s*tool\s*\.\s*uv\s*]", table, text, flags=re.MULTILINE)
    file.write_text(edited if count else f"{text}\n{table}\n", "utf-8")


def move_settings_to_project(directory: Path) -> None:
    """uv reads no project's settings beside a uv.toml, so those of that file must become the project's."""
    settings, project = directory / "uv.toml", directory / "pyproject.toml"
    text = decode(project.read_bytes()) if project.exists() else ""
    if settings.exists() and not re.search(r"tool\s*\.\s*uv|^\s*(tool|uv)\s*[.=]", text, re.MULTILINE):
        moved = re.sub(r"^([ \t]*\[\[?)\s*(?=[a-z])", r"\1tool.uv.", decode(settings.read_bytes()), flags=re.MULTILINE)
        project.write_text(f"{text}\n[tool.uv]\n{moved}\n", "utf-8")
        settings.unlink()


def script_to_project(script: Path) -> bool:
    """Writes a script's metadata as a project, unless the upload has a project or a lock of its own."""
    block = METADATA.search(decode(script.read_bytes()))
    if not block or files(("pyproject.toml", "*.lock")):
        return False
    metadata = re.sub(r"^# ?", "", block[1], flags=re.MULTILINE)
    head = '[project]\nname = "moorage-script"\nversion = "0"\n'
    if "requires-python" not in metadata:
        head += f'requires-python = ">={sys.version_info.major}.{sys.version_info.minor}"\n'
    (script.parent / "pyproject.toml").write_text(head + metadata, "utf-8")
    return True


def lock(file: Path, extras: list[str], version: str) -> str:
    project = file.name in ("pyproject.toml", "uv.lock")
    if extras and not project:
        sys.exit("Only a pyproject.toml or uv.lock has extras.")
    directory = directory_of(file)
    project = project or (file.suffix == ".py" and script_to_project(file))
    if is_requirements(file):
        move_settings_to_project(directory)
    if is_requirements(file) or (project and not files(("uv.lock",))):
        restrict_to_linux(directory)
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
        options += apply_options(options_of(file), building=False)
        uv(directory, "pip", "compile", "--universal", *options, f"./{os.path.relpath(file, directory)}")
    return output.read_text("utf-8")


def normalized(name: str) -> str:
    return re.sub(r"[-_.]+", "-", name).lower()


def hashes_of(file: Path) -> dict[str, set[str]]:
    """Returns the SHA-256 digests that requirements allow, by the name of the package or else of its archive."""
    allowed: dict[str, set[str]] = {}
    for _, line in requirement_lines(str(file), set()):
        if hashes := HASH.findall(line):
            wanted = re.split(r";|\s--hash", line)[0].strip()
            named = re.fullmatch(r"([\w.-]+)\s*(\[.*])?\s*([@<>=!~(].*)?", wanted)
            name = named[1] if named else re.split(r"[#?\[]", wanted)[0].rpartition("/")[2]
            digests = allowed.setdefault(normalized(urllib.parse.unquote(name)), set())
            digests.update(digest.lower() for algorithm, digest in hashes if algorithm == "sha256")
    return allowed


def with_hashes(text: str, file: Path) -> str:
    """Removes the files whose hashes the requirements do not allow. uv locks and verifies the hashes of the index."""
    allowed = hashes_of(file)
    required = any(name == "--require-hashes" for name, _ in options_of(file))
    head, *packages = text.split("\n[[packages]]\n")
    unchecked = []
    for index, package in enumerate(packages):
        name = package.split('"')[1]
        archives = re.findall(r'^archive = .*?(?:path|url) = "(?:[^"#?]*/)?([^"#?]*)', package, re.MULTILINE)
        keys = [key for key in (normalized(urllib.parse.unquote(one)) for one in (name, *archives)) if key in allowed]
        locked = LOCKED_FILE.findall(package)
        if not keys:
            if required and re.search(r"^marker = .*(python|platform_)", package, re.MULTILINE):
                # Without files, it fails only on the agents that need it.
                packages[index] = LOCKED_FILE.sub("", package)
            elif locked:
                unchecked.append(name)
            continue
        digests = [f'sha256 = "{digest}"' for key in keys for digest in allowed[key]]
        others = [line for line in locked if not any(digest in line for digest in digests)]
        if len(others) == len(locked):
            found = ", ".join(re.findall(r'sha256 = "(\w+)"', package)[:3]) or "none"
            sys.exit(
                f"error: No file of '{name}' has a SHA-256 hash that the requirements allow (found: {found}). "
                "If you trust the package, update its --hash=sha256:... values."
            )
        packages[index] = "".join(line for line in package.splitlines(keepends=True) if line not in others)
    if unchecked and (required or allowed):
        message = f"The requirements have no hashes for: {', '.join(unchecked)}. Add them with versions and hashes."
        if required:
            sys.exit(f"error: {message}")
        print(f"warning: {message}", file=sys.stderr)
    return "\n[[packages]]\n".join([head, *packages])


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
        RESULT.write_text(with_hashes(stored, file) if is_requirements(file) else stored, "utf-8")
        return
    lines = [line for path in sorted(texts) for line in texts[path].splitlines()]
    declared = "\n".join(line for line in lines if file.suffix == ".py" or not line.startswith("#"))
    directory = directory_of(file)
    text = with_relative_paths(lock(file, list(extras), version), directory)
    header += f"# directory: {json.dumps(str(directory.relative_to(SOURCE)))}\n"
    if is_requirements(file):
        text = with_hashes(text, file)
        header += f"# options: {json.dumps(options_of(file))}\n"
    RESULT.write_text(header + without_secrets(text, declared), "utf-8")


def install() -> None:
    stored = STORED.read_text("utf-8")
    recorded = re.search(r"^# options: (.*)$", stored, re.MULTILINE)
    text = expand(stored)
    named = re.search(r"^# directory: (.*)$", text, re.MULTILINE)
    # uv reads the project's indexes there, whose names select their logins.
    directory = SOURCE / (json.loads(named[1]) if named else ".")
    (directory / "pylock.moorage.toml").write_text(text, "utf-8")
    options = ["--no-editable", "--compile-bytecode", "--link-mode=hardlink", f"--python={sys.executable}"]
    options += apply_options(json.loads(recorded[1]) if recorded else [], building=True)
    uv(directory, "pip", "install", *options, "--requirements=pylock.moorage.toml")


if __name__ == "__main__":
    if sys.argv[1] == "install":
        install()
    else:
        resolve(*sys.argv[2:])

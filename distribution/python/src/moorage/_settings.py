"""Reads the masters, tokens and certificate authorities that `moor` keeps in ~/.moor."""

from __future__ import annotations

import hashlib
import ipaddress
import os
import re
import socket
import ssl
from pathlib import Path
from typing import NamedTuple

from ._errors import MoorageError


class Address(NamedTuple):
    scheme: str  # empty if the user gave none
    host: str
    port: int

    def __str__(self) -> str:
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"

    def is_local(self) -> bool:
        try:
            found = [ipaddress.ip_address(entry[4][0]) for entry in socket.getaddrinfo(self.host, None)]
        except (OSError, ValueError):
            return False
        return all(address.is_loopback or address.is_unspecified for address in found)


def parse_address(text: str) -> Address:
    match = re.fullmatch(r"(?:(https?)://)?(\w[\w.-]*|\[[0-9a-fA-F:.]+\])(?::([0-9]{1,5}))?(?:/.*)?", text.strip())
    if not match or int(match[3] or 0) > 65535:
        raise MoorageError(f"Invalid master address '{text}'. Use HOST:PORT or https://HOST:PORT.")
    return Address(match[1] or "", match[2].strip("[]"), int(match[3] or 5050))


def masters(given: str | None) -> list[Address]:
    """Returns the given masters, else those of MOOR_MASTER, else those of the last `moor connect` or `up`."""
    text = given or os.environ.get("MOOR_MASTER", "").strip() or from_file("MOOR_MASTER_FILE") or _saved_masters()
    if "zk://" in text:
        raise MoorageError("The Python client cannot use a zk:// address. List the masters as HOST:PORT,HOST:PORT.")
    if text:
        return [parse_address(one) for one in text.split(",")]
    current = dict(_unescape(line).partition("=")[::2] for line in _lines(_home() / "current"))
    if current.get("version") != "1":
        raise MoorageError("No master is configured. Set MOOR_MASTER to HOST:PORT, or start one with 'moor up'.")
    others = _lines(Path(current.get("data", ""), "up.masters"))[1:]
    return [parse_address(one) for one in dict.fromkeys([current.get("master", ""), *others])]


def _saved_masters() -> str:
    saved, current = _home() / "connection", _home() / "current"
    title, *lines = _lines(saved) or [""]
    if title != "moorage-connection 1" or not lines:
        return ""
    return "" if current.exists() and current.stat().st_mtime > saved.stat().st_mtime else lines[0]


def from_file(variable: str) -> str:
    """Returns the text of the file that a variable names, as in a task with `token`. It is empty without one."""
    return "\n".join(_lines(Path(os.environ[variable]))) if os.environ.get(variable) else ""


def known_clusters() -> dict[str, list[Address]]:
    """Returns the masters that `moor` has seen, by the fingerprint of their authority."""
    title, *lines = _lines(_home() / "clusters") or [""]
    rows = [line.split() for line in lines if title == "moorage-clusters 1" and not line.startswith("http://")]
    return {row[0]: [parse_address("https://" + one) for one in row[1:]] for row in rows}


def saved_token(address: Address, tls: bool, cluster: str | None) -> str | None:
    """Returns the token for a master. A token that belongs to a cluster needs the proof of that cluster."""
    file = _home() / "tokens"
    if os.name == "posix" and file.exists() and file.stat().st_mode & 0o077:
        raise MoorageError(f"Token file '{file}' is accessible to other users. Run 'chmod 600 {file}'.")
    rows = [line.split() for line in _lines(file)]
    if any(len(row) < 2 for row in rows):
        raise MoorageError(f"Cannot read '{file}': each line needs HOST:PORT and a token. Fix the file.")
    tokens = {row[0]: row[1] for row in reversed(rows)}
    own = tokens.get(f"https://{address}" if tls else str(address))
    if own and not any(key.startswith("cluster:") and token == own for key, token in tokens.items()):
        return own
    return tokens.get(f"cluster:{cluster}") if cluster else None


def authorities() -> dict[str, ssl.SSLContext]:
    """Returns a context for each trusted cluster, by the SHA-256 of its authority's public key."""
    contexts = {}
    named = [Path(os.environ["MOOR_CA_FILE"])] if from_file("MOOR_CA_FILE") else []
    for file in named + sorted(_home().glob("authorities/*.pem")):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.minimum_version = ssl.TLSVersion.TLSv1_2
        context.check_hostname = False  # The certificate identifies a master by its role.
        try:
            certificate = ssl.PEM_cert_to_DER_cert("\n".join(_lines(file)))
            context.load_verify_locations(cadata=certificate)
        except (ValueError, ssl.SSLError) as error:
            raise MoorageError(f"Cannot read '{file}': {error}. Replace it with 'moor cluster authority'.") from None
        signed = _der_children(certificate)[0]
        contexts[hashlib.sha256(_der_children(signed)[6]).hexdigest()] = context  # RFC 5280, section 4.1
    return contexts


def _der_children(sequence: bytes) -> list[bytes]:
    def span(at: int) -> tuple[int, int]:
        size = sequence[at + 1]
        start = at + 2 + max(0, size - 128)
        return start, start + (size if size < 128 else int.from_bytes(sequence[at + 2 : start], "big"))

    children = []
    position, end = span(0)
    while position < end:
        children.append(sequence[position : span(position)[1]])
        position += len(children[-1])
    return children


def _home() -> Path:
    return Path(os.environ.get("HOME", "").strip() or Path.home(), ".moor")


def _lines(file: Path) -> list[str]:
    try:
        lines = [line.strip() for line in file.read_text(encoding="utf-8-sig").splitlines()]
    except FileNotFoundError:
        return []
    except (OSError, UnicodeError) as error:
        raise MoorageError(f"Cannot read '{file}': {error}. Fix or remove the file.") from None
    return [line for line in lines if line and not line.startswith("#")]


def _unescape(line: str) -> str:
    return re.sub(r"\\(.)", r"\1", line)

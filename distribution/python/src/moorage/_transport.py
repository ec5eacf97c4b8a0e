"""Sends requests to whichever master responds. Standbys forward them to the leader."""

from __future__ import annotations

import contextlib
import http.client
import json
import os
import re
import ssl
import threading
import time
import weakref
from typing import Any, NamedTuple, cast
from urllib.parse import quote, urlencode

from . import _previous, _settings
from ._errors import ApiError, MoorageError, UnavailableError
from ._settings import Address

CONNECT_SECONDS = 5
READ_SECONDS = 30
UPLOAD_SECONDS = 300
RETRY_SECONDS = 0.25
GZIP_MAGIC = b"\x1f\x8b"


class _UntrustedError(Exception):
    pass


class Response(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    body: bytes


class _Link:
    """One thread's connection, and the token that it may carry."""

    def __init__(self, connection: http.client.HTTPConnection, token: str | None) -> None:
        connection.auto_open = 0  # A silent reconnection would skip the check of the master's role.
        self.connection = connection
        self.headers = {"Authorization": f"Bearer {token}"} if token else {}
        self.close = weakref.finalize(self, connection.close)


def url(*segments: str, **query: object) -> str:
    given = urlencode({name: value for name, value in query.items() if value is not None}, quote_via=quote)
    return "/moorage/v1/" + "/".join(quote(one, safe="") for one in segments) + ("?" + given if given else "")


class Transport:
    """Repeats a request until a master serves it, so it must be idempotent or sent `once`. Thread-safe."""

    def __init__(self, master: str | None, token: str | None, patience: float) -> None:
        self.patience = patience
        self._given = _settings.masters(master)
        self._masters = list(self._given)
        self._token = (token or os.environ.get("MOOR_TOKEN", "")).strip()
        self._rereads = not self._token and bool(os.environ.get("MOOR_TOKEN_FILE"))
        self._load_token()
        self._authorities = _settings.authorities()
        self._cluster: str | None = None
        self._reached = False
        self._release_accepted = False
        self._local = threading.local()
        self._lock = threading.Lock()
        known = _settings.known_clusters()
        self._tls_seen = {str(address) for addresses in known.values() for address in addresses}
        self._known = {key: found for key, found in known.items() if key in self._authorities}

    def _load_token(self) -> None:
        """Keeps the previous token while its file is missing or empty."""
        token = (_settings.from_file("MOOR_TOKEN_FILE") if self._rereads else "") or self._token
        if self._rereads and not token:
            raise MoorageError("The file in MOOR_TOKEN_FILE is missing or empty. Correct or unset the variable.")
        if not re.fullmatch("[!-~]*", token):
            raise MoorageError("The token contains spaces or special characters. Copy it again.")
        self._token = token

    def json(self, method: str, target: str, body: object = None, *, once: bool = False) -> Any:
        return json.loads(self.request(method, target, body, once=once).body)

    def request(
        self, method: str, target: str, body: object = None, patience: float | None = None, *, once: bool = False
    ) -> Response:
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        start = time.monotonic()
        attempts = 0
        while True:
            address = self._masters[0]
            try:
                response = self._send(method, target, data)
                if response.status == 404:
                    # A new leader does not know the paths of its plugins until it is ready.
                    ready = self._send("GET", url("ready"), None)
                    response = self._send(method, target, data) if ready.status == 200 else ready
                if response.status < 300:
                    return response
                if response.status in (400, 404, 405, 422):
                    self._check_release(address)
                if response.status not in (502, 503, 504):
                    raise ApiError(f"{method} {target.partition('?')[0]} failed: {_reason(response)}", response.status)
                problem = _reason(response)
            except _UntrustedError as error:
                problem = str(error)
            except ssl.SSLError as error:
                problem = f"TLS failed ({error.reason}); write http://{address} for a master without TLS"
            except (OSError, http.client.HTTPException) as error:
                problem = f"{error}. Check the address and that the master is running"
            self._fail_over(address)
            attempts += 1
            # A wrong address fails at once, but an outage of a cluster that has responded is waited for.
            limit = (self.patience if patience is None else patience) if self._reached else 0
            if once or (attempts > len(self._masters) and time.monotonic() - start >= limit):
                raise UnavailableError(f"Cannot use the master {address}: {problem.rstrip('.')}.")
            if attempts >= len(self._masters):
                time.sleep(RETRY_SECONDS)

    def _check_release(self, address: Address) -> None:
        """An outdated master rejects what it does not know, and its own error would mislead."""
        if not self._release_accepted:
            _previous.check_master(str(address), self._send("GET", url("version"), None).body)
            self._release_accepted = True

    def _fail_over(self, failed: Address) -> None:
        self._local.link = None
        with self._lock:
            if self._masters[0] == failed:
                self._masters = [*self._masters[1:], failed]
            clusters = [key for key, found in self._known.items() if str(failed) in map(str, found)]
            if not self._reached and self._cluster is None and len(clusters) == 1 and failed.scheme != "http":
                self._cluster = clusters[0]
                self._add(self._known[self._cluster])

    def _add(self, addresses: list[Address]) -> None:
        self._masters = self._masters + [one for one in addresses if str(one) not in map(str, self._masters)]

    def _send(self, method: str, target: str, data: bytes | None) -> Response:
        self._load_token()
        link = getattr(self._local, "link", None)
        if link is None or link.connection.sock is None:
            link = self._local.link = self._connect(self._masters[0])
            if self._cluster:
                self._learn_masters(link)
        if self._rereads:
            link.headers = {"Authorization": f"Bearer {self._token}"}
        uploads = "/bundle" in target or _media(target, data) != "application/json"
        response = _exchange(link, method, target, data, UPLOAD_SECONDS if uploads else READ_SECONDS)
        self._reached = True
        return response

    def _learn_masters(self, link: _Link) -> None:
        listed = _exchange(link, "GET", url("masters"), None, READ_SECONDS)
        with self._lock, contextlib.suppress(ValueError, KeyError, MoorageError):
            self._add(self._known.get(self._cluster or "", []))
            self._add([_settings.parse_address("https://" + m["address"]) for m in json.loads(listed.body)["masters"]])

    def _connect(self, address: Address) -> _Link:
        plain_token = self._token or _settings.saved_token(address, False, None)
        if address.scheme:
            tls = address.scheme == "https"
        else:
            tls = str(address) in self._tls_seen or (bool(plain_token or self._authorities) and not address.is_local())
        if not tls and self._cluster is None:
            connection = http.client.HTTPConnection(address.host, address.port, timeout=CONNECT_SECONDS)
            connection.connect()
            return _Link(connection, plain_token)
        for cluster, context in self._authorities.items():
            if self._cluster in (None, cluster):
                with contextlib.suppress(ssl.SSLCertVerificationError):
                    connection = _connect_tls(address, context)
                    names: Any = (cast(ssl.SSLSocket, connection.sock).getpeercert() or {}).get("subjectAltName", ())
                    if any(kind == "URI" and name.startswith("moorage:master:") for kind, name in names):
                        self._cluster = cluster
                        return _Link(connection, self._token or _settings.saved_token(address, True, cluster))
                    connection.close()
        if self._cluster is None and address in self._given:
            # The operator's own certificate proves the host name, but not the cluster.
            with contextlib.suppress(ssl.SSLCertVerificationError):
                connection = _connect_tls(address, ssl.create_default_context())
                return _Link(connection, self._token or _settings.saved_token(address, True, None))
        raise _UntrustedError(
            "its certificate is not that of a trusted master. Save the output of 'moor cluster authority' "
            "as ~/.moor/authorities/NAME.pem"
        )


def _connect_tls(address: Address, context: ssl.SSLContext) -> http.client.HTTPConnection:
    connection = http.client.HTTPSConnection(address.host, address.port, timeout=CONNECT_SECONDS, context=context)
    connection.connect()
    return connection


def _exchange(link: _Link, method: str, target: str, data: bytes | None, timeout: float) -> Response:
    if link.connection.sock is None:
        raise ConnectionError("the master closed the connection")
    try:
        link.connection.sock.settimeout(timeout)
        link.connection.request(method, target, data, {**link.headers, "Content-Type": _media(target, data)})
        response = link.connection.getresponse()
        return Response(response.status, response.headers, response.read())
    except BaseException:  # After Ctrl-C too, because the next request would read this response.
        link.close()
        raise


def _media(target: str, data: bytes | None) -> str:
    if target.startswith(url("bundle-parts")):
        return "application/octet-stream"
    return "application/gzip" if data and data.startswith(GZIP_MAGIC) else "application/json"


def _reason(response: Response) -> str:
    if response.status == 401:
        return "authentication is required. Run 'moor login', or set MOOR_TOKEN to a valid token."
    try:
        error = json.loads(response.body)
        details = error.get("details") or []
        lines = [details] if isinstance(details, str) else [f"{d['path']}: {' '.join(d['errors'])}" for d in details]
        message = error.get("message") or error["error"]
        return " ".join([f"{message}." if lines and message[-1].isalnum() else message, *lines])
    except (ValueError, KeyError, TypeError, AttributeError):
        return f"status {response.status} {response.body[:200].decode(errors='replace')}"

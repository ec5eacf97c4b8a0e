"""Runs a command behind an HTTP proxy that keeps it from loopback and link-local addresses, also after a redirect.

MOORAGE_PYTHON_LOCAL_URLS has the team's grants, as SCHEME://HOST:PORT[/PATH]. It runs on Python 3.8 or newer.
"""

from __future__ import annotations

import base64
import contextlib
import http.server
import ipaddress
import os
import re
import secrets
import socket
import ssl
import subprocess
import sys
import threading
import urllib.parse
import urllib.request

GRANT = re.compile(r"(https?)://\[?([^/\s\]]+)\]?:(\d+|\*)(\S*)")
GRANTS = GRANT.findall(os.environ["MOORAGE_PYTHON_LOCAL_URLS"])
AWS_METADATA = ipaddress.ip_network("fd00:ec2::/32")
CONNECT_SECONDS_MAX = 30
CHUNK_BYTES = 256 * 1024
# Without a password, other users of the host could connect as this one.
PASSWORD = secrets.token_hex(16)
# The task's own proxies.
PROXIES = urllib.request.getproxies_environment()


class NotGrantedError(OSError):
    pass


def basic(user: str, password: str) -> str:
    return "Basic " + base64.b64encode(urllib.parse.unquote(f"{user}:{password}").encode()).decode()


def port_of(url: urllib.parse.SplitResult) -> int:
    return url.port or (443 if url.scheme == "https" else 80)


def allows(url: urllib.parse.SplitResult, text: str) -> bool:
    """Returns whether the URL may lead to the address. The path of an HTTPS request is not visible."""
    address = ipaddress.ip_address(text.partition("%")[0])
    address = getattr(address, "ipv4_mapped", None) or address
    if not (address.is_loopback or address.is_link_local or address.is_unspecified or address in AWS_METADATA):
        return True
    path = urllib.parse.unquote(url.path) + "/"
    return any(
        scheme == url.scheme
        and (address.is_loopback if host == "localhost" else host == str(address))
        and port in ("*", str(port_of(url)))
        and (not prefix or scheme == "https" or (path.startswith(prefix + "/") and "/.." not in path))
        for scheme, host, port, prefix in GRANTS
    )


def resolve(url: urllib.parse.SplitResult) -> list[str]:
    return [str(found[4][0]) for found in socket.getaddrinfo(url.hostname, port_of(url), type=socket.SOCK_STREAM)]


def connect(url: urllib.parse.SplitResult) -> socket.socket:
    """Connects to a checked address, because resolving the name again could give another."""
    failure: OSError = NotGrantedError(url)
    for address in resolve(url):
        if allows(url, address):
            try:
                return socket.create_connection((address, port_of(url)), CONNECT_SECONDS_MAX)
            except OSError as error:
                failure = error
    raise failure


def connect_through(proxy: urllib.parse.SplitResult, url: urllib.parse.SplitResult) -> socket.socket:
    # The proxy may know names that this host does not.
    with contextlib.suppress(socket.gaierror):
        if not all(allows(url, address) for address in resolve(url)):
            raise NotGrantedError(url)
    if proxy.scheme not in ("http", "https"):
        raise OSError("a team's proxy must be an http or https URL")
    # The team chooses its proxy, which could be any service of the host.
    plain = connect(proxy._replace(path=""))
    if proxy.scheme == "http":
        return plain
    return ssl.create_default_context().wrap_socket(plain, server_hostname=proxy.hostname)


def proxy_for(url: urllib.parse.SplitResult) -> urllib.parse.SplitResult | None:
    text = PROXIES.get(url.scheme) or PROXIES.get("all")
    if not text or urllib.request.proxy_bypass(url.netloc):
        return None
    return urllib.parse.urlsplit(text if "://" in text else "http://" + text)


def copy(source: socket.socket, target: socket.socket) -> None:
    with contextlib.suppress(OSError):
        while chunk := source.recv(CHUNK_BYTES):
            target.sendall(chunk)
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)


class Relay(http.server.BaseHTTPRequestHandler):
    """Passes on one request or tunnel."""

    # What follows the headers must stay in the socket.
    rbufsize = 0

    def relay(self) -> None:
        if not secrets.compare_digest(self.headers.get("Proxy-Authorization", ""), basic("moorage", PASSWORD)):
            self.send_response(407)
            self.send_header("Proxy-Authenticate", 'Basic realm="moorage"')
            self.end_headers()
            return
        url = urllib.parse.urlsplit("https://" + self.path if self.command == "CONNECT" else self.path)
        proxy = proxy_for(url)
        try:
            server = connect_through(proxy, url) if proxy else connect(url)
        except NotGrantedError as error:
            cause = "it is a loopback or link-local address. Ask an operator to grant it in 'local_urls'"
            self.reject(403, error.args[0], cause)
        except OSError as error:
            self.reject(502, url, str(error))
        else:
            with server:
                server.settimeout(None)
                if self.command == "CONNECT" and not proxy:
                    self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
                else:
                    server.sendall(self.head(url, proxy))
                threading.Thread(target=copy, args=(self.connection, server), daemon=True).start()
                copy(server, self.connection)

    do_CONNECT = do_GET = do_HEAD = do_POST = relay

    def head(self, url: urllib.parse.SplitResult, proxy: urllib.parse.SplitResult | None) -> bytes:
        target = self.path if proxy else urllib.parse.urlunsplit(("", "", url.path or "/", url.query, ""))
        lines = [f"{self.command} {target} HTTP/1.1", "Via: 1.1 moorage"]
        lines += [
            f"{name}: {value}" for name, value in self.headers.items() if not re.match("(?i)proxy-|connection$", name)
        ]
        if self.command != "CONNECT":
            lines.append("Connection: close")
        if proxy and proxy.username:
            lines.append("Proxy-Authorization: " + basic(proxy.username, proxy.password or ""))
        return "\r\n".join([*lines, "", ""]).encode("latin-1")

    def reject(self, status: int, url: urllib.parse.SplitResult, cause: str) -> None:
        print(f"Cannot connect to '{url.hostname}:{port_of(url)}': {cause}.", file=sys.stderr, flush=True)
        self.send_error(status)

    def log_message(self, *unused: object) -> None:
        """A URL may have a password."""


def main(command: list[str]) -> int:
    class Server(http.server.ThreadingHTTPServer):
        request_queue_size = 128

        def server_bind(self) -> None:
            """The base class would look up the host's name."""
            self.socket.bind(self.server_address)

    server = Server(("127.0.0.1", 0), Relay)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    variables = {
        name: value for name, value in os.environ.items() if not re.fullmatch("(?i)(https?|all|no)_proxy", name)
    }
    address = f"http://moorage:{PASSWORD}@127.0.0.1:{server.socket.getsockname()[1]}"
    variables.update(dict.fromkeys(("http_proxy", "https_proxy"), address))
    code = subprocess.call(command, env=variables)
    return code if code >= 0 else 128 - code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

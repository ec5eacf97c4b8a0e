"""Inserts the number at the end of a request's path, and responds with 200 only after the commit."""

import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        url = os.environ.get("DATABASE_URL", "user=postgres")
        connection = psycopg2.connect(url, connect_timeout=5, tcp_user_timeout=10_000)
        try:
            connection.cursor().execute("insert into writes values (%s)", [self.path.rpartition("/")[2]])
            connection.commit()
        finally:
            connection.close()
        self.send_response(200)
        self.end_headers()


ThreadingHTTPServer(("", 80), Orders).serve_forever()

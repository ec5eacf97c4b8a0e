"""Serves GET /HOLD_MILLIS on $PORT, with the weights and the tokenizer that the arguments name, if any."""

import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from model import Model

model = Model(*sys.argv[1:])


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        body = model.respond(int(self.path[1:])).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments):
        pass


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()

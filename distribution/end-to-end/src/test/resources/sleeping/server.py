"""Responds with its version and the start of its weights. /stream/N sends a line a second for N seconds."""
import http.server
import os
import pathlib
import time

ANSWER = f"{os.environ['VERSION']} {pathlib.Path('weights/model.bin').read_text()[:2]}".encode()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        self.send_response(200)
        if self.path.startswith("/stream/"):
            self.send_header("Connection", "close")
            self.end_headers()
            for second in range(int(self.path[8:])):
                self.wfile.write(b"line %d\n" % second)
                time.sleep(1)
            self.wfile.write(b"complete\n")
        else:
            self.send_header("Content-Length", str(len(ANSWER)))
            self.end_headers()
            self.wfile.write(ANSWER)

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        time.sleep(0.01)
        self.do_GET()

    def log_message(self, *arguments):
        pass


http.server.ThreadingHTTPServer.request_queue_size = 128
http.server.ThreadingHTTPServer(("0.0.0.0", int(os.environ["PORT"])), Handler).serve_forever()

"""Usage: webhook.py ADDRESS PORT. Prints a line for each alert that it receives."""
import json
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        for alert in json.loads(self.rfile.read(int(self.headers["Content-Length"])))["alerts"]:
            print("{event} {type} {title} - {message}\t{id}".format_map(alert), flush=True)
        self.send_response_only(204)
        self.end_headers()


HTTPServer((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()

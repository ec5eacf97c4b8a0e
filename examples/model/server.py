"""Reports how similar two sentences are, with a model on ONNX Runtime. See docs/workloads/models.md."""

import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

import numpy
import onnxruntime
from tokenizers import Tokenizer

WEIGHTS = os.environ["WEIGHTS"]

# The port opens only after the model has loaded, so no request arrives early.
specification = Tokenizer.from_file("minilm/tokenizer.json")
specification.padding = None
tokenizer = specification.compile()
options = onnxruntime.SessionOptions()
options.intra_op_num_threads = 1  # The default is a thread for each core of the host, whatever the task's share.
session = onnxruntime.InferenceSession(f"minilm/onnx/{WEIGHTS}", options)


def embed(sentence):
    tokens = tokenizer.encode(sentence)
    inputs = {"input_ids": [tokens.ids], "attention_mask": [tokens.attention_mask], "token_type_ids": [tokens.type_ids]}
    vector = session.run(None, inputs)[0][0].mean(axis=0)
    return vector / numpy.linalg.norm(vector)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        query = parse_qs(urlsplit(self.path).query)
        if "a" in query and "b" in query:
            similarity = float(embed(query["a"][0]) @ embed(query["b"][0]))
            self.reply(200, {"similarity": round(similarity, 1), "weights": WEIGHTS})
        else:
            self.reply(400, {"error": "Pass two sentences, as in /?a=hello&b=goodbye."})

    def reply(self, status, content):
        body = json.dumps(content).encode() + b"\n"
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer((os.environ["MOORAGE_HOST_IP"], int(os.environ["PORT"])), Handler).serve_forever()

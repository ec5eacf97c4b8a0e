"""Serves api.proto. SIGTERM ends it at once, so only the proxy can protect its calls."""

import concurrent.futures
import os

import grpc


def text(value):
    encoded = f"{os.environ['VERSION']} {value}".encode()
    return bytes([10, len(encoded)]) + encoded


methods = {
    "Get": grpc.unary_unary_rpc_method_handler(lambda request, call: text("got")),
    "List": grpc.unary_stream_rpc_method_handler(lambda request, call: map(text, range(5000))),
    "Count": grpc.stream_unary_rpc_method_handler(lambda requests, call: text(sum(1 for _ in requests))),
    "Chat": grpc.stream_stream_rpc_method_handler(lambda requests, call: (text(one[2:].decode()) for one in requests)),
    "Fail": grpc.unary_unary_rpc_method_handler(lambda request, call: call.abort(grpc.StatusCode.NOT_FOUND, "no row")),
}
server = grpc.server(
    concurrent.futures.ThreadPoolExecutor(8),
    [grpc.method_handlers_generic_handler("Api", methods)],
    options=[("grpc.max_connection_age_ms", 1000)],  # sends GOAWAY, also during calls
)
server.add_insecure_port(f"{os.environ['MOORAGE_HOST_IP']}:{os.environ['PORT']}")
server.start()
server.wait_for_termination()

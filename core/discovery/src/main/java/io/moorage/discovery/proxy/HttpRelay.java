package io.moorage.discovery.proxy;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.streams.Pipe;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Streams one request to an instance, and its response back. Vert.x's HttpProxy is not used because it does not report
 * when an exchange ends, and buffers WebSockets without a limit.
 */
final class HttpRelay {
    /** The headers of RFC 9110, section 7.6.1, and one that the server has handled. */
    private static final List<String> HOP_BY_HOP =
            List.of("connection", "keep-alive", "proxy-connection", "te", "transfer-encoding", "upgrade", "expect");

    private final HttpServerRequest request;
    private final Pipe<Buffer> body;
    private final boolean chunked;
    private final boolean hasBody;

    HttpRelay(HttpServerRequest request) {
        this.request = request;
        chunked = request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
        hasBody = chunked
                || !Objects.requireNonNullElse(request.getHeader(HttpHeaders.CONTENT_LENGTH), "0")
                        .equals("0");
        body = request.pipe().endOnFailure(false);
    }

    /** Completes when the response has been sent, or the WebSocket has closed. */
    Future<Void> relay(HttpClientRequest outbound) {
        outbound.exceptionHandler(error -> {}); // The future of the response reports it.
        if (request.response().closed()) {
            outbound.reset();
            return Future.succeededFuture();
        }
        request.response().closeHandler(closed -> outbound.reset());
        copyRequestHeaders(outbound.headers());
        if (hasBody) {
            body.to(outbound.setChunked(chunked)).onFailure(error -> outbound.reset());
            return outbound.response().compose(this::respond);
        }
        if (request.method().equals(HttpMethod.GET) && request.headers().contains("upgrade", "websocket", true)) {
            return upgrade(outbound);
        }
        discardBody();
        boolean safe =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        return outbound.send()
                .compose(
                        this::respond,
                        error -> safe && !request.response().closed()
                                ? Balancer.RetryableException.wrap(error)
                                : Future.failedFuture(error));
    }

    void discardBody() {
        if (!request.isEnded()) {
            body.close();
        }
    }

    private void copyRequestHeaders(MultiMap headers) {
        copy(request.headers(), headers);
        var clients = new ArrayList<>(headers.getAll("X-Forwarded-For"));
        clients.add(request.remoteAddress().hostAddress());
        headers.set("X-Forwarded-For", String.join(", ", clients));
        if (!headers.contains("X-Forwarded-Proto")) {
            headers.set("X-Forwarded-Proto", "http");
        }
    }

    private Future<Void> respond(HttpClientResponse inbound) {
        int status = inbound.statusCode();
        var response = request.response().setStatusCode(status);
        copy(inbound.headers(), response.headers());
        boolean unknownLength = !response.headers().contains(HttpHeaders.CONTENT_LENGTH)
                && !request.method().equals(HttpMethod.HEAD)
                && status != 204
                && status != 304;
        if (unknownLength) {
            response.setChunked(true);
        }
        return inbound.pipe().endOnFailure(false).to(response).andThen(done -> {
            if (done.failed()) {
                inbound.request().reset();
            } else if (unknownLength && request.version() == HttpVersion.HTTP_1_0) {
                request.connection().close();
            }
        });
    }

    private Future<Void> upgrade(HttpClientRequest outbound) {
        return outbound.putHeader("Connection", "Upgrade")
                .putHeader("Upgrade", "websocket")
                .connect()
                .compose(inbound -> {
                    discardBody();
                    if (inbound.statusCode() != 101) {
                        return respond(inbound)
                                .andThen(done -> outbound.connection().close());
                    }
                    request.response().setStatusCode(101).headers().addAll(inbound.headers());
                    var upstream = inbound.netSocket().pause();
                    return request.toNetSocket()
                            .onFailure(error -> upstream.close())
                            .compose(downstream -> TcpForwarder.splice(downstream.pipe(), downstream, upstream));
                });
    }

    private static void copy(MultiMap from, MultiMap to) {
        to.addAll(from);
        HOP_BY_HOP.forEach(to::remove);
        if (from.contains(HttpHeaders.TRANSFER_ENCODING)) {
            to.remove(HttpHeaders.CONTENT_LENGTH);
        }
    }
}

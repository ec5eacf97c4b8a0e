package io.moorage.master.peers;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpResponseHead;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** An HTTP client for requests to other masters. Any status but 200 is a failure. It can be used from any thread. */
public final class PeerClient {
    private static final Buffer NO_BODY = Buffer.buffer();

    private final HttpClient client;

    /** A response with a 4xx status. */
    public static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1L;

        RejectedException(int status) {
            super("status " + status);
        }
    }

    /** A response with the status 503. */
    public static final class UnavailableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnavailableException() {
            super("status 503");
        }
    }

    public PeerClient(Vertx vertx, HttpClientOptions options) {
        client = MasterClientOptions.client(vertx, options, new PoolOptions());
    }

    /** Returns the body of the response, which must be complete within the timeout. */
    public Future<Buffer> get(MasterAddress master, String path, Duration timeout) {
        return download(master, path, timeout, HttpClientResponse::body)
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    public Future<Buffer> put(MasterAddress master, String path, String body, Duration timeout) {
        return send(
                        master.request(path).setMethod(HttpMethod.PUT),
                        Buffer.buffer(body),
                        timeout,
                        HttpClientResponse::body)
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Reads a response that may take long. The timeout limits only the wait for it to start. */
    public <T> Future<T> download(
            MasterAddress master, String path, Duration timeout, Function<HttpClientResponse, Future<T>> read) {
        return send(master.request(path), NO_BODY, timeout, read);
    }

    private <T> Future<T> send(
            RequestOptions options, Buffer body, Duration timeout, Function<HttpClientResponse, Future<T>> read) {
        try {
            return client.request(options.setTimeout(timeout.toMillis())).compose(request -> {
                // Chained before sending: off the event loop, the body could otherwise arrive unobserved.
                var result = request.response()
                        .expecting(HttpResponseExpectation.SC_OK.wrappingFailure(PeerClient::failure))
                        .compose(read);
                return (body.length() == 0 ? request.end() : request.end(body)).compose(sent -> result);
            });
        } catch (RuntimeException shuttingDown) {
            return Future.failedFuture(shuttingDown);
        }
    }

    private static Throwable failure(HttpResponseHead response, Throwable error) {
        if (response.statusCode() == 503) {
            return new UnavailableException();
        }
        return response.statusCode() / 100 == 4 ? new RejectedException(response.statusCode()) : error;
    }

    public Future<Void> close() {
        return client.close();
    }
}

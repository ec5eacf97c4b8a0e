package io.moorage.endpoints;

import io.moorage.wire.Encoding;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads a request's body up to a bound; beyond it the answer is 413 and what comes is thrown away until the sender ends. JSON that is not
 * {@link Utf8Json} is answered with 400: nothing that came of it could be stored or sent.
 */
public final class BoundedBody {
    private static final long DRAIN_MILLIS = 3_000;

    /** Said by curl and others before a long body, which some send only when they are told to. RFC 9110, section 10.1.1. */
    private static final String CONTINUE = "100-continue";

    private BoundedBody() {}

    public static void read(Vertx vertx, HttpServerRequest request, int bytesMax, Consumer<Buffer> reader) {
        readBytes(vertx, request, bytesMax, body -> {
            if (!isProtobuf(request) && Utf8Json.isBroken(body)) {
                answer(request, 400, "The JSON request body is not valid UTF-8 or contains an unpaired surrogate.");
            } else {
                reader.accept(body);
            }
        });
    }

    /** Reads a body that may be binary. */
    public static void readBytes(Vertx vertx, HttpServerRequest request, int bytesMax, Consumer<Buffer> reader) {
        var body = Buffer.buffer();
        receive(vertx, request, bytesMax, body::appendBuffer, () -> reader.accept(body));
    }

    /** Passes a body on in chunks and keeps none. One that announces too many bytes is not read. */
    public static void stream(
            Vertx vertx, HttpServerRequest request, int bytesMax, Consumer<Buffer> chunks, Runnable onEnd) {
        var announced = request.getHeader("content-length");
        // Netty has rejected what is not a number.
        if (announced != null && Long.parseLong(announced) > bytesMax) {
            refuse(vertx, request, bytesMax);
        } else {
            receive(vertx, request, bytesMax, chunks, onEnd);
        }
    }

    /** Responds with an error before the body has ended, and closes the connection. */
    public static void refuse(Vertx vertx, HttpServerRequest request, int status, String sentence) {
        request.response().putHeader("connection", "close");
        answer(request, status, sentence);
        // Closing at once would take the answer from a sender that is still sending.
        vertx.setTimer(DRAIN_MILLIS, timer -> request.connection().close());
    }

    private static void refuse(Vertx vertx, HttpServerRequest request, int bytesMax) {
        refuse(vertx, request, 413, "The request body must be at most %d bytes.".formatted(bytesMax));
    }

    private static void receive(
            Vertx vertx, HttpServerRequest request, int bytesMax, Consumer<Buffer> chunks, Runnable onEnd) {
        var received = new long[1];
        var over = new boolean[1];
        request.exceptionHandler(error -> over[0] = true);
        request.handler(chunk -> {
            if (over[0]) {
                return;
            }
            received[0] += chunk.length();
            if (received[0] > bytesMax) {
                over[0] = true;
                refuse(vertx, request, bytesMax);
            } else {
                chunks.accept(chunk);
            }
        });
        request.endHandler(nothing -> {
            if (!over[0]) {
                onEnd.run();
            }
        });
        if (CONTINUE.equalsIgnoreCase(request.getHeader("expect"))) {
            request.response().writeContinue();
        }
    }

    private static boolean isProtobuf(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader("content-type"))
                .flatMap(Encoding::ofContentType)
                .filter(encoding -> encoding == Encoding.PROTOBUF)
                .isPresent();
    }

    private static void answer(HttpServerRequest request, int status, String sentence) {
        request.response()
                .setStatusCode(status)
                .putHeader("content-type", "application/json")
                .end(new JsonObject().put("message", sentence).encode() + "\n");
    }
}

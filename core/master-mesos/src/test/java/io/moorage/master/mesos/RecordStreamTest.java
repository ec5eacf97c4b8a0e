package io.moorage.master.mesos;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.mesos.RecordStream.Spoken;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.Schema;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RecordStreamTest {
    private static final int UNWRITTEN_MAX = 50;
    private static final RecordStream.Reader READER = new RecordStream.Reader(
            "A test",
            UNWRITTEN_MAX,
            Message.builder(Schema.mesosV1().message("master.Event"))
                    .set("type", "HEARTBEAT")
                    .build());

    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<RecordStream> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private final CompletableFuture<Void> disconnected = new CompletableFuture<>();

    @AfterEach
    void stop() {
        await(vertx.close());
    }

    /** A client that has asked for the stream. */
    private Socket client() throws IOException {
        var server = await(vertx.createHttpServer()
                .connectionHandler(connection -> connection.closeHandler(nothing -> disconnected.complete(null)))
                .requestHandler(request -> opened.complete(
                        RecordStream.open(vertx, request, Encoding.JSON, READER, () -> ended.complete(null))))
                .listen(0, "127.0.0.1"));
        var client = new Socket(InetAddress.getLoopbackAddress(), server.actualPort());
        client.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }

    @Test
    void shouldCutOffWhoDoesNotRead() throws IOException {
        // given
        try (var silent = client()) {
            var stream = opened.orTimeout(20, TimeUnit.SECONDS).join();
            var megabyte = Spoken.of(Buffer.buffer(new byte[1 << 20]));

            // when
            while (!ended.isDone()) {
                stream.say(encoding -> megabyte);
            }

            // then
            assertThat(disconnected)
                    .as("its buffers are freed although it never reads")
                    .succeedsWithin(20, TimeUnit.SECONDS);
        }
    }

    /** What was recorded of Mesos has it so, and some clients take a chunk for a record. */
    @Test
    void shouldSendEachRecordAsAChunk() throws IOException {
        // given
        try (var client = client()) {
            var stream = opened.orTimeout(20, TimeUnit.SECONDS).join();

            // when
            stream.say(encoding -> new Spoken(List.of(Buffer.buffer("3\none"), Buffer.buffer("3\ntwo")), false));
            stream.say(encoding -> Spoken.of(Buffer.buffer("5\nthree")));
            stream.close();

            // then
            client.setSoTimeout(20_000);
            var said = new StringBuilder();
            var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            for (var line = lines.readLine(); !"0".equals(line); line = lines.readLine()) {
                said.append(line).append('\n');
            }
            assertThat(said).endsWith("\n\n5\n3\none\n5\n3\ntwo\n7\n5\nthree\n");
        }
    }
}

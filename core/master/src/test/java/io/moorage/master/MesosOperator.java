package io.moorage.master;

import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.RecordIo;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** An operator's tool that follows a master's event stream, in either encoding. */
final class MesosOperator implements AutoCloseable {
    private static final WireCodec CODEC = new WireCodec(new WireLimits(64 << 20, 100, 10_000_000));

    final BlockingQueue<Message> heard = new LinkedBlockingQueue<>();
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Encoding encoding;
    private final HttpResponse<InputStream> stream;

    private MesosOperator(RunningMaster master, Encoding encoding, String authorization) {
        this.encoding = encoding;
        var call = Message.builder(Schema.mesosV1().message("master.Call"))
                .set("type", "SUBSCRIBE")
                .build();
        try {
            var request = HttpRequest.newBuilder(master.uri("/api/v1"))
                    .header("Content-Type", encoding.mediaType())
                    .header("Accept", encoding.mediaType())
                    .POST(HttpRequest.BodyPublishers.ofByteArray(CODEC.encode(encoding, call)));
            if (!authorization.isEmpty()) {
                request.header("Authorization", authorization);
            }
            stream = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    static MesosOperator subscribe(RunningMaster master, Encoding encoding) {
        return subscribe(Asker.nobody(master), encoding);
    }

    /** The same, saying who it is. */
    static MesosOperator subscribe(Asker who, Encoding encoding) {
        var operator = new MesosOperator(who.master(), encoding, who.authorization());
        new Thread(operator::read, "mesos-operator").start();
        return operator;
    }

    private void read() {
        var records = new RecordIo(64 << 20);
        try (var in = stream.body()) {
            var chunk = new byte[64 << 10];
            for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
                for (var record : records.read(Arrays.copyOf(chunk, count))) {
                    heard.add(CODEC.decode(encoding, record, Schema.mesosV1().message("master.Event")));
                }
            }
            ended.complete(null);
        } catch (IOException e) {
            ended.completeExceptionally(e);
        }
    }

    int status() {
        return stream.statusCode();
    }

    /** The next event, heartbeats aside. */
    Message next() {
        while (true) {
            try {
                var event = heard.poll(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                if (event == null) {
                    throw new AssertionError("The operator heard nothing more.");
                }
                if (!type(event).equals("HEARTBEAT")) {
                    return event;
                }
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    /** All events up to the first that is of that type, which is the last of them. */
    List<Message> through(String type) {
        var events = new ArrayList<Message>();
        do {
            events.add(next());
        } while (!type(events.getLast()).equals(type));
        return events;
    }

    static String type(Message event) {
        return event.text("type").orElse("");
    }

    /** As a process that was killed. */
    @Override
    public void close() {
        http.shutdownNow();
    }
}

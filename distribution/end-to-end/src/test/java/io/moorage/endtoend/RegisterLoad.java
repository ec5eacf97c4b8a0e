package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.endtoend.FaultClient.Response;
import io.moorage.endtoend.RegisterOperation.Kind;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Overwrites and reads two registers through every master, each write with a new value, and records the history. */
final class RegisterLoad {
    enum Register {
        /** A role's weight, which standbys serve from their copy. */
        WEIGHT,
        /** A label of an app, which a plugin of the leader serves. */
        LABEL
    }

    private static final String WEIGHTS = "/moorage/v1/weights";
    private static final String APP = "/v2/apps/register";

    private final FaultClient client;
    private final long origin = System.nanoTime();
    private final AtomicInteger lastValue = new AtomicInteger(1);
    private final Queue<RegisterOperation> history = new ConcurrentLinkedQueue<>();
    private final Queue<Response> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger copyReads = new AtomicInteger();
    // One thread for each loop, so that a blocked write does not hide a stale read.
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(2 * Register.values().length * FaultNetwork.MASTERS.size());
    private final List<Future<?>> loops = new ArrayList<>();

    RegisterLoad(FaultClient client) {
        this.client = client;
    }

    void start() {
        // A role without a weight has weight 1, but the app must exist.
        FaultCluster.await("the app is created", () -> put(0, Register.LABEL, 1).ok());
        for (int master : FaultNetwork.MASTERS) {
            for (var register : Register.values()) {
                every(700, () -> write(master, register));
                every(150, () -> read(master, register));
            }
        }
    }

    private void every(long millis, Runnable request) {
        loops.add(threads.scheduleWithFixedDelay(request, 0, millis, TimeUnit.MILLISECONDS));
    }

    /** Waits for the open requests, and fails if a loop ended early. */
    void stop() {
        threads.close();
        for (var loop : loops) {
            if (loop.state() == Future.State.FAILED) {
                throw new AssertionError("A client failed", loop.exceptionNow());
            }
        }
    }

    /** Waits until each of the masters has served several new reads and writes of each register. */
    void awaitService(List<Integer> masters) {
        long since = now();
        for (int master : masters) {
            for (var register : Register.values()) {
                for (var kind : List.of(Kind.READ, Kind.WRITE)) {
                    FaultCluster.await(
                            "master %d serves %s of %s".formatted(master, kind, register),
                            () -> history.stream()
                                            .filter(op -> op.start() > since && op.client() == master)
                                            .filter(op -> op.kind() == kind
                                                    && op.register().equals(register.name()))
                                            .count()
                                    >= 3);
                }
            }
        }
    }

    /** The client of each operation is the number of the master that it was sent to. */
    List<RegisterOperation> history() {
        return List.copyOf(history);
    }

    /** The responses of the reads and writes that did not succeed. */
    List<Response> failures() {
        return List.copyOf(failures);
    }

    /** The number of reads that a standby did not forward. */
    int copyReads() {
        return copyReads.get();
    }

    long now() {
        return System.nanoTime() - origin;
    }

    private void write(int master, Register register) {
        int value = lastValue.incrementAndGet();
        long start = now();
        var kind = succeeded(put(master, register, value)) ? Kind.WRITE : Kind.UNKNOWN_WRITE;
        history.add(new RegisterOperation(register.name(), kind, master, start, now(), value));
    }

    /** Sends a write to a paused master, and gives up on it. The connection stays open, as one behind a proxy may. */
    void abandonWrite(Socket connection, int master, Register register) throws IOException {
        int value = lastValue.incrementAndGet();
        long start = now();
        client.putAndForget(connection, master, path(register), body(register, value));
        history.add(new RegisterOperation(register.name(), Kind.ABANDONED_WRITE, master, start, now(), value));
    }

    private Response put(int master, Register register, int value) {
        return client.send(master, "PUT", path(register), body(register, value));
    }

    private static String path(Register register) {
        return register == Register.WEIGHT ? WEIGHTS + "/register" : APP + "?force=true";
    }

    private static String body(Register register, int value) {
        return switch (register) {
            case WEIGHT -> "{\"weight\": %d}".formatted(value);
            case LABEL -> """
                    {"cmd": "true", "instances": 0, "labels": {"value": "%d"}}""".formatted(value);
        };
    }

    private void read(int master, Register register) {
        long start = now();
        var response = client.send(master, "GET", register == Register.WEIGHT ? WEIGHTS : APP, "");
        long end = now();
        if (succeeded(response)) {
            var json = Json.read(response.body());
            int value = switch (register) {
                case WEIGHT -> json.at("/weights/0/weight").asInt(1);
                case LABEL -> json.at("/app/labels/value").asInt();
            };
            history.add(new RegisterOperation(register.name(), Kind.READ, master, start, end, value));
            copyReads.addAndGet(response.fromCopy() ? 1 : 0);
        }
    }

    private boolean succeeded(Response response) {
        if (!response.ok()) {
            assertThat(response.status()).as("%s", response).isIn(0, 503);
            failures.add(response);
        }
        return response.ok();
    }
}

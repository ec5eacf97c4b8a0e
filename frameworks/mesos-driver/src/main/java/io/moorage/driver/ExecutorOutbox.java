package io.moorage.driver;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskStatus;
import org.jspecify.annotations.Nullable;

/** Sends an executor's calls in order, and keeps tasks and updates until the agent acknowledges them. */
final class ExecutorOutbox {
    private static final Logger LOG = Logger.getLogger(ExecutorOutbox.class.getName());
    private static final int SUBSCRIBE = 1;
    private static final int UPDATE = 2;
    private static final int MESSAGE = 3;
    private static final int UUID_FIELD = 11;
    private static final int DRAIN_SECONDS = 10;

    private final ExecutorEnvironment environment;
    private final Consumer<String> onRejected;
    private final SerialQueue calls = new SerialQueue("mesos-executor-calls");
    private final Map<TaskID, TaskInfo> tasks = new LinkedHashMap<>();
    private final Map<ByteBuffer, ProtoWriter> updates = new LinkedHashMap<>();
    /** The updates made since the last SUBSCRIBE was encoded, until it succeeds. */
    private final List<ProtoWriter> unsent = new ArrayList<>();

    private @Nullable Subscription subscription;

    ExecutorOutbox(ExecutorEnvironment environment, Consumer<String> onRejected) {
        this.environment = environment;
        this.onRejected = onRejected;
    }

    /** Returns the SUBSCRIBE call, and holds back new updates until {@link #subscribed}. */
    synchronized byte[] subscribe() {
        subscription = null;
        unsent.clear();
        ProtoWriter body = new ProtoWriter();
        tasks.values().forEach(task -> body.bytes(1, task.toByteArray()));
        updates.values().forEach(update -> body.message(2, update));
        return environment.call(SUBSCRIBE, body);
    }

    synchronized void subscribed(Subscription current) {
        subscription = current;
        unsent.forEach(this::sendUpdate);
        unsent.clear();
    }

    synchronized void received(TaskInfo task) {
        tasks.put(task.getTaskId(), task);
    }

    synchronized void acknowledged(TaskID task, byte[] uuid) {
        tasks.remove(task);
        updates.remove(ByteBuffer.wrap(uuid));
    }

    synchronized void update(TaskStatus status) {
        UUID random = UUID.randomUUID();
        byte[] uuid = new byte[16];
        ByteBuffer.wrap(uuid).putLong(random.getMostSignificantBits()).putLong(random.getLeastSignificantBits());
        byte[] fields = status.toBuilder()
                .clearUuid()
                .setSource(TaskStatus.Source.SOURCE_EXECUTOR)
                .setExecutorId(environment.executorId)
                .setTimestamp(System.currentTimeMillis() / 1000.0)
                .build()
                .toByteArray();
        // The UUID is appended because its setter takes a protobuf class, which may be relocated.
        byte[] uuidField = new ProtoWriter().bytes(UUID_FIELD, uuid).toByteArray();
        byte[] whole = new byte[fields.length + uuidField.length];
        ByteBuffer.wrap(whole).put(fields).put(uuidField);
        ProtoWriter update = new ProtoWriter().bytes(1, whole);
        updates.put(ByteBuffer.wrap(uuid), update);
        if (subscription == null) {
            unsent.add(update);
        } else {
            sendUpdate(update);
        }
    }

    /** Sends a message, or drops it while disconnected. */
    synchronized void message(byte[] data) {
        send(
                environment.call(MESSAGE, new ProtoWriter().bytes(2, data)),
                why -> LOG.warning("The agent rejected a message: " + why));
    }

    /** Waits for the queued calls to be sent. */
    void drain() {
        if (!calls.drain(DRAIN_SECONDS)) {
            LOG.warning("Stopping before all calls have reached the agent.");
        }
        calls.releaseThread();
    }

    private void sendUpdate(ProtoWriter update) {
        send(environment.call(UPDATE, update), why -> {
            // 403 means that the stream has closed; the next SUBSCRIBE repeats the update.
            if (!why.startsWith("HTTP 403")) {
                onRejected.accept("The agent rejected a status update: " + why);
            }
        });
    }

    private void send(byte[] call, Consumer<String> onInvalid) {
        Subscription current = subscription;
        if (current != null) {
            calls.add(() -> current.send(call, onInvalid));
        }
    }
}

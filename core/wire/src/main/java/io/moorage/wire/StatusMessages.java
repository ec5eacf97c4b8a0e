package io.moorage.wire;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.Blob;
import io.moorage.api.CheckStatus;
import io.moorage.api.ExecutorReport;
import io.moorage.api.Id;
import io.moorage.api.OperationStatus;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** Status updates as Mesos' {@code TaskStatus}. */
public final class StatusMessages {
    private static final MessageSchema STATUS = Schema.mesosV1().message("TaskStatus");
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MICROS_PER_SECOND = 1e6;

    private StatusMessages() {}

    public static Message write(TaskStatus status) {
        return write(status, KnownAgent.UNKNOWN);
    }

    /** @param agent of the task */
    public static Message write(TaskStatus status, KnownAgent agent) {
        return Message.builder(STATUS)
                .set("task_id", id("TaskID", status.taskId()))
                .set("state", status.state().name())
                .set("message", Optional.of(status.message()).filter(text -> !text.isEmpty()))
                .set("source", "SOURCE_" + status.source())
                .set("reason", status.reason().map(reason -> "REASON_" + reason))
                .set("agent_id", status.agentId().map(of -> id("AgentID", of)))
                .set("executor_id", executor(status))
                .set("timestamp", seconds(status.timestamp()))
                .set("uuid", status.uuid().map(StatusMessages::uuid))
                .set("healthy", healthy(status))
                .set("data", status.executor().map(ExecutorReport::data).filter(data -> data.length() > 0))
                .set("labels", status.executor().flatMap(report -> LabelMessages.write(report.labels())))
                .set("check_status", status.check().map(StatusMessages::check))
                .set("container_status", status.container().map(ContainerMessages::write))
                .set(
                        "unreachable_time",
                        agent.unreachableSince()
                                .filter(since -> unreachable(status))
                                .map(StatusMessages::time))
                .build();
    }

    /** Mesos reports health while a task runs, and afterwards only for a task that was killed as unhealthy. */
    public static Optional<Boolean> healthy(TaskStatus status) {
        if (status.state() == TaskState.TASK_RUNNING) {
            return status.healthy();
        }
        return status.healthy().filter(healthy -> !healthy && status.state() == TaskState.TASK_KILLED);
    }

    private static Message check(CheckStatus status) {
        return switch (status) {
            case CheckStatus.Command command ->
                check("COMMAND", "Command", "exit_code", command.exitCode().map(Integer::longValue));
            case CheckStatus.Http http ->
                check("HTTP", "Http", "status_code", http.statusCode().map(Integer::longValue));
            case CheckStatus.Tcp tcp -> check("TCP", "Tcp", "succeeded", tcp.succeeded());
        };
    }

    private static Message check(String type, String member, String field, Optional<?> value) {
        var found = newMessage("CheckStatusInfo." + member).set(field, value).build();
        return newMessage("CheckStatusInfo")
                .set("type", type)
                .set(member.toLowerCase(Locale.ROOT), found)
                .build();
    }

    /** Each task has its own, which has the task's id, as Mesos' has of a command. */
    private static Optional<Message> executor(TaskStatus status) {
        if (status.executor().isPresent()) {
            return status.executor().map(report -> id("ExecutorID", report.executorId()));
        }
        return status.source() == StatusSource.EXECUTOR
                        || (status.source() == StatusSource.AGENT
                                && status.container().isPresent())
                ? Optional.of(id("ExecutorID", status.taskId()))
                : Optional.empty();
    }

    /** Frameworks that know of no partitions hear that the task is lost. */
    private static boolean unreachable(TaskStatus status) {
        return status.source() == StatusSource.MASTER
                && (status.state() == TaskState.TASK_UNREACHABLE || status.state() == TaskState.TASK_LOST);
    }

    /** In nanoseconds, as Mesos' {@code TimeInfo}. */
    public static Message time(Instant at) {
        return newMessage("TimeInfo")
                .set(
                        "nanoseconds",
                        Math.addExact(Math.multiplyExact(at.getEpochSecond(), 1_000_000_000L), at.getNano()))
                .build();
    }

    /** With a uuid it is to be acknowledged. What was converted is not said, as in Mesos: the framework knows what it asked for. */
    public static Message write(OperationStatus status) {
        return newMessage("OperationStatus")
                .set("operation_id", id("OperationID", status.operationId()))
                .set("state", status.state().name())
                .set("message", Optional.of(status.message()).filter(text -> !text.isEmpty()))
                .set("uuid", status.uuid().map(StatusMessages::wrapped))
                .set("agent_id", status.agentId().map(agent -> id("AgentID", agent)))
                .build();
    }

    /** As operations have it. */
    public static Message wrapped(StatusUuid uuid) {
        return newMessage("UUID").set("value", uuid(uuid)).build();
    }

    /** A message of one field {@code value}, as all of Mesos' ids are. */
    public static Message id(String type, Id id) {
        return newMessage(type).set("value", id.value()).build();
    }

    /** To the microsecond, as finely as a double of our time can. */
    public static double seconds(Instant at) {
        return Math.round((at.getEpochSecond() + at.getNano() / NANOS_PER_SECOND) * MICROS_PER_SECOND)
                / MICROS_PER_SECOND;
    }

    /** Mesos sends the 16 bytes of the UUID, not its text. */
    public static Blob uuid(StatusUuid uuid) {
        var bits = UUID.fromString(uuid.value());
        return Blob.of(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(bits.getMostSignificantBits())
                .putLong(bits.getLeastSignificantBits())
                .array());
    }

    /**
     * The UUID that 16 bytes are.
     *
     * @throws WireException in Mesos' words if they are not a UUID of version 1 to 5
     */
    public static StatusUuid uuid(Blob bytes) throws WireException {
        if (bytes.length() != 2 * Long.BYTES || !hasVersion(bytes.toBytes())) {
            throw new WireException("Not a valid UUID");
        }
        var bits = ByteBuffer.wrap(bytes.toBytes());
        return new StatusUuid(new UUID(bits.getLong(), bits.getLong()).toString());
    }

    private static boolean hasVersion(byte[] uuid) {
        int version = (uuid[6] & 0xf0) >> 4;
        return version >= 1 && version <= 5;
    }
}

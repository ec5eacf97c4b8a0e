package io.moorage.agent.daemon.executor;

import io.moorage.agent.engine.ExecutorCall;
import io.moorage.api.Blob;
import io.moorage.api.CheckStatus;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExecutorReport;
import io.moorage.api.FrameworkId;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.wire.ExecutorMessages;
import io.moorage.wire.LabelMessages;
import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.WireException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;

/** Validates and converts {@code executor.Call} messages. */
final class CallReader {
    private static final Set<TaskState> RESERVED =
            Set.of(TaskState.TASK_STAGING, TaskState.TASK_UNREACHABLE, TaskState.TASK_UNKNOWN);

    private CallReader() {}

    static ExecutorKey executor(Message call) {
        return new ExecutorKey(new FrameworkId(id(call, "framework_id")), new ExecutorId(id(call, "executor_id")));
    }

    /** Returns the call; empty for a heartbeat. */
    static Optional<ExecutorCall> read(Message call) throws WireException {
        var id = executor(call).executorId();
        return switch (call.text("type").orElse("UNKNOWN")) {
            case "SUBSCRIBE" -> Optional.of(subscribe(id, member(call, "subscribe")));
            case "UPDATE" -> Optional.of(new ExecutorCall.Update(status(id, member(call, "update"))));
            case "MESSAGE" -> Optional.of(new ExecutorCall.Message(ExecutorMessages.data(member(call, "message"))));
            case "HEARTBEAT" -> Optional.empty();
            default -> throw missing("type");
        };
    }

    private static ExecutorCall subscribe(ExecutorId id, Message subscribe) throws WireException {
        var updates = new ArrayList<TaskStatus>();
        for (var update : subscribe.messages("unacknowledged_updates")) {
            updates.add(status(id, update));
        }
        return new ExecutorCall.Subscribe(
                subscribe.messages("unacknowledged_tasks").stream()
                        .map(task -> new TaskId(id(task, "task_id")))
                        .toList(),
                updates);
    }

    private static TaskStatus status(ExecutorId id, Message update) throws WireException {
        var status = member(update, "status");
        var uuid = StatusMessages.uuid(status.bytes("uuid").orElseThrow(() -> missing("uuid")));
        var state = TaskState.valueOf(status.text("state").orElseThrow(() -> missing("state")));
        if (status.has("executor_id") && !id(status, "executor_id").equals(id.value())) {
            throw new WireException("The 'executor_id' of the status differs from that of the call.");
        }
        if (!status.text("source").equals(Optional.of("SOURCE_EXECUTOR"))) {
            throw new WireException("The 'source' of the status must be SOURCE_EXECUTOR.");
        }
        if (RESERVED.contains(state)) {
            throw new WireException("An executor cannot report %s.".formatted(state));
        }
        var report = new ExecutorReport(
                id, status.bytes("data").orElse(Blob.EMPTY), LabelMessages.read(status.message("labels")));
        if (report.sizeBytes() > ExecutorInfo.MESSAGE_BYTES_MAX) {
            throw new WireException("The data and labels of a status must have at most %d bytes."
                    .formatted(ExecutorInfo.MESSAGE_BYTES_MAX));
        }
        return new TaskStatus(
                new TaskId(id(status, "task_id")),
                state,
                StatusSource.EXECUTOR,
                status.text("reason").map(reason -> StatusReason.valueOf(reason.substring("REASON_".length()))),
                status.text("message").orElse(""),
                Optional.empty(),
                Instant.EPOCH,
                Optional.of(uuid),
                status.flag("healthy"),
                Optional.empty(),
                Optional.empty(),
                status.message("check_status").flatMap(CallReader::check),
                Optional.of(report));
    }

    private static Optional<CheckStatus> check(Message check) {
        return check.message("command")
                .<CheckStatus>map(command ->
                        new CheckStatus.Command(command.number("exit_code").map(Long::intValue)))
                .or(() -> check.message("http")
                        .map(http ->
                                new CheckStatus.Http(http.number("status_code").map(Long::intValue))))
                .or(() -> check.message("tcp").map(tcp -> new CheckStatus.Tcp(tcp.flag("succeeded"))));
    }

    private static String id(Message message, String field) {
        return message.message(field).flatMap(id -> id.text("value")).orElse("");
    }

    private static Message member(Message message, String field) throws WireException {
        return message.message(field).orElseThrow(() -> missing(field));
    }

    private static WireException missing(String field) {
        return new WireException("Expecting '%s' to be present".formatted(field));
    }
}

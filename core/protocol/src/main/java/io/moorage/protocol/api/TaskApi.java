package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Permission.OWN_CREDENTIAL;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.TUNNEL;

import io.moorage.protocol.Confidential;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sandbox files, exec sessions, signals and the measured usage of tasks. */
public final class TaskApi {
    private static final Parameter PATH = Parameter.text("path", "Relative to the sandbox.");
    private static final Parameter AGENT = Parameter.text(
            "agent", "The agent that ran the task; required if the task is neither running nor in the history.");

    public static final Operation<Empty, FileList> LIST_FILES = Operation.get(
                    "/tasks/{frameworkId}/{taskId}/files", READ, "List a sandbox directory")
            .with(PATH, AGENT)
            .returns(FileList.class);

    public static final Operation<Empty, Void> READ_FILE = Operation.get(
                    "/tasks/{frameworkId}/{taskId}/file", READ, "Read a sandbox file")
            .with(
                    PATH,
                    AGENT,
                    Parameter.integer("offset", ""),
                    Parameter.integer("length", "At most 256 KiB, except with `stream`."),
                    Parameter.flag(
                            "stream",
                            "Sends the file up to its present end, or `length` bytes. A busy master sends less; continue with `offset`."),
                    Parameter.text("follow", "Streams until the task terminates.")
                            .oneOf("true"))
            .returns(
                    200,
                    "The bytes. With `follow`, a client that accepts server-sent events gets those. The headers X-Moor-Offset and X-Moor-Size give the offset of the first byte and the size of the file.",
                    media("application/octet-stream"),
                    media("text/event-stream"));

    public static final Operation<ExecRequest, ExecTicket> OPEN_EXEC = Operation.post(
                    "/tasks/{frameworkId}/{taskId}/exec", WRITE, "Run a command in a task")
            .accepts(ExecRequest.class, 128 * 1024)
            .returns(201, "The session is waiting for its WebSocket.", ExecTicket.class);

    public static final Operation<PortRequest, PortTicket> OPEN_PORT = Operation.post(
                    "/tasks/{frameworkId}/{taskId}/port-forward", WRITE, "Connect to a port of a task")
            .accepts(PortRequest.class)
            .or(403, "The caller may not run commands in the task, or the port was not allocated to it.")
            .returns(
                    201,
                    "The session is waiting for its WebSocket, which carries one TCP connection.",
                    PortTicket.class);

    public static final Operation<SignalRequest, Empty> SIGNAL = Operation.post(
                    "/tasks/{frameworkId}/{taskId}/signal", WRITE, "Send a signal to a task's main process")
            .accepts(SignalRequest.class)
            .commits();

    public static final Operation<Empty, Void> ATTACH_EXEC = Operation.get(
                    "/exec", OWN_CREDENTIAL, "Connect to an exec session")
            .onStandby(TUNNEL)
            .with(Parameter.text("ticket", "").required())
            .returns(101, "A WebSocket with the protocol that core/link/README.md describes.");

    public static final Operation<Empty, TaskUsageList> LIST_TASK_USAGE = Operation.get(
                    "/usage/tasks", READ, "List the measured resource usage of tasks")
            .needs(LEADER)
            .returns(200, "The latest sample of each task.", TaskUsageList.class);

    public record FileList(List<FileEntry> files) {}

    public record FileEntry(
            String path,
            boolean directory,
            long size,
            long modifiedMillis,

            @Field(
                    value = "Present for a symbolic link, a pipe, a socket or a device. Agents open none of these.",
                    oneOf = {"link", "special"})
            Optional<String> unreadable) {}

    public record ExecRequest(
            List<String> command,
            Optional<Map<String, String>> env,
            @Field(acceptsNull = true) Optional<ExecTerminal> tty)
            implements Confidential {}

    public record SignalRequest(
            @Field("A name such as HUP or SIGUSR1, or a number from 1 to 64.")
            String signal) {}

    public record ExecTerminal(int rows, int columns) {}

    public record ExecTicket(
            @Field("Open a WebSocket to this path within 30 seconds.")
            String path) {}

    public record PortRequest(
            @Field("A port's number, its name, or `PORT0` for the first one.")
            String port) {}

    public record PortTicket(
            @Field("Open a WebSocket to this path within 30 seconds.")
            String path,

            @Field("The port on which the task listens.") int port) {}

    public record TaskUsageList(List<TaskUsageSample> tasks) {}

    public record TaskUsageSample(
            String id,
            String frameworkId,
            String name,
            String role,
            String agentId,
            Instant at,
            Duration intervalSeconds,
            MeasuredAmounts allocated,
            MeasuredAmounts used) {}

    public record MeasuredAmounts(double cpus, double mem) {}

    private TaskApi() {}
}

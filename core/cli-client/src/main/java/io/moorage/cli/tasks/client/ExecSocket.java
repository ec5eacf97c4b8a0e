package io.moorage.cli.tasks.client;

import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.link.ExecFrame;
import io.moorage.protocol.api.TaskApi;
import java.io.ByteArrayOutputStream;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A blocking connection to an exec session. The agent's window limits the queue of received frames. */
public final class ExecSocket implements AutoCloseable {
    private static final ExecFrame LOST = ExecFrame.error("The connection to the master or the agent was lost.");

    private static final String REJECTED = "Cannot run the command in task";

    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    private final WebSocket socket;

    /** Requests a session in a task and connects to it. */
    public ExecSocket(MasterClient master, TaskKey task, ExecRequest request) {
        var terminal = request.terminal().map(size -> new TaskApi.ExecTerminal(size.rows(), size.columns()));
        var open = ApiRequest.of(
                        TaskApi.OPEN_EXEC,
                        task.frameworkId().value(),
                        task.taskId().value())
                .with(new TaskApi.ExecRequest(request.argv(), Optional.of(request.environment()), terminal));
        var session = master.send(open)
                .orFail(
                        REJECTED + " '%s'.".formatted(task.taskId().value()),
                        "List running tasks with 'moor ps --tasks'.");
        socket = master.webSocket(open.read(session).path(), new Receiver());
    }

    /** Connects to a session that has been requested. */
    ExecSocket(MasterClient master, String path) {
        socket = master.webSocket(path, new Receiver());
    }

    /** Returns whether the master has refused a session in a running task, rather than lost it. */
    public static boolean isRejection(FailedException failed) {
        return failed.denied()
                || (failed.exitCode() == ExitCode.REFUSED
                        && failed.what().startsWith(REJECTED)
                        && !failed.why().endsWith(" is not running."));
    }

    /** Returns the next frame; an ERROR frame if the connection is lost or silent. */
    public ExecFrame receive() throws InterruptedException {
        var message = received.poll(ExecFrame.SILENCE_MAX.toSeconds(), TimeUnit.SECONDS);
        return message == null ? LOST : ExecFrame.decode(message);
    }

    /** Sends a frame. A failure shows up in {@link #receive}, after the frames that did arrive. */
    public synchronized void send(ExecFrame frame) {
        socket.sendBinary(ByteBuffer.wrap(frame.encode()), true)
                .orTimeout(ExecFrame.SILENCE_MAX.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(error -> socket)
                .join();
    }

    /** Makes {@link #receive} report a local error. */
    void fail(String message) {
        received.add(ExecFrame.error(message).encode());
    }

    @Override
    public void close() {
        socket.abort();
    }

    private final class Receiver implements WebSocket.Listener {
        private final ByteArrayOutputStream message = new ByteArrayOutputStream();

        @Override
        public void onOpen(WebSocket from) {
            from.request(Long.MAX_VALUE);
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
            var bytes = new byte[data.remaining()];
            data.get(bytes);
            message.writeBytes(bytes);
            if (last) {
                received.add(message.toByteArray());
                message.reset();
            }
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            received.add(LOST.encode());
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            received.add(LOST.encode());
        }
    }
}

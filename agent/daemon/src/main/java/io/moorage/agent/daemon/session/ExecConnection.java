package io.moorage.agent.daemon.session;

import io.moorage.agent.engine.AgentImage;
import io.moorage.api.ExitStatus;
import io.moorage.link.ExecFrame;
import io.moorage.link.ToAgent;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketBase;
import java.util.concurrent.Semaphore;

/** The agent's end of an exec WebSocket. It always reads, so it notices a disconnect even if the command is blocked. */
public final class ExecConnection {
    private static final ExecFrame NOT_RUNNING = ExecFrame.error("The task is not running.");

    private final WebSocketBase socket;
    private final Context context = Vertx.currentContext();
    private final Semaphore window = new Semaphore(ExecFrame.WINDOW);
    private volatile boolean closed;
    private long receivedNanos = System.nanoTime();
    private int pendingInput;
    private boolean announced;

    private ExecConnection(WebSocketBase socket) {
        this.socket = socket;
    }

    /** Runs the command that the master authorized. Call it on the socket's context. */
    public static void serve(WebSocketBase socket, ToAgent.OpenExec open, AgentImage image, Sessions sessions) {
        var connection = new ExecConnection(socket);
        Target.ofTask(image, open.task())
                .ifPresentOrElse(
                        target -> connection.bind(
                                sessions.start(target, open.request(), connection::output),
                                "The command did not start"),
                        () -> connection.finish(NOT_RUNNING));
    }

    /** Connects to the port that the master authorized. The connection takes the place of a command's input and output. */
    public static void serve(WebSocketBase socket, ToAgent.OpenPort open, AgentImage image, Sessions sessions) {
        var connection = new ExecConnection(socket);
        Target.ofTask(image, open.task())
                .ifPresentOrElse(
                        target -> connection.bind(
                                sessions.connect(target, open, connection::output), "Cannot connect to the task"),
                        () -> connection.finish(NOT_RUNNING));
    }

    private void bind(Session session, String failure) {
        long timer = context.owner().setPeriodic(ExecFrame.HEARTBEAT_INTERVAL.toMillis(), tick -> heartbeat());
        socket.exceptionHandler(error -> socket.close());
        socket.closeHandler(nothing -> {
            context.owner().cancelTimer(timer);
            closed = true;
            window.release();
            session.kill();
        });
        socket.binaryMessageHandler(message -> {
            receivedNanos = System.nanoTime();
            try {
                receive(session, ExecFrame.decode(message.getBytes()));
            } catch (IllegalArgumentException e) {
                finish(ExecFrame.error(String.valueOf(e.getMessage())));
            }
        });
        session.started()
                .onSuccess(nothing -> announce())
                .compose(nothing -> session.exited())
                // Queued behind the last output.
                .onSuccess(exit -> context.runOnContext(nothing -> finish(exitFrame(exit))))
                .onFailure(error -> finish(ExecFrame.error(failure + ": " + error.getMessage() + ".")));
    }

    private void announce() {
        if (!announced) {
            announced = true;
            send(ExecFrame.of(ExecFrame.Type.STARTED));
        }
    }

    private void receive(Session session, ExecFrame frame) {
        switch (frame.type()) {
            case STDIN -> {
                if (++pendingInput > ExecFrame.WINDOW) {
                    throw new IllegalArgumentException("Too many unacknowledged STDIN frames.");
                }
                session.write(frame.payload().toBytes()).onComplete(done -> {
                    pendingInput--;
                    send(ExecFrame.of(ExecFrame.Type.ACK));
                });
            }
            case ACK -> {
                if (window.availablePermits() >= ExecFrame.WINDOW) {
                    throw new IllegalArgumentException("Received an ACK frame without output to acknowledge.");
                }
                window.release();
            }
            case RESIZE -> session.resize(frame.size());
            case HEARTBEAT -> {}
            case STDOUT, STDERR, EXIT, STARTED, ERROR ->
                throw new IllegalArgumentException("A client cannot send %s frames.".formatted(frame.type()));
        }
    }

    private void output(boolean stderr, byte[] bytes) {
        if (!closed) {
            window.acquireUninterruptibly();
            context.runOnContext(nothing -> {
                announce();
                send(ExecFrame.of(stderr ? ExecFrame.Type.STDERR : ExecFrame.Type.STDOUT, bytes));
            });
        }
    }

    private void heartbeat() {
        if (System.nanoTime() - receivedNanos > ExecFrame.SILENCE_MAX.toNanos()) {
            finish(ExecFrame.error("The client stopped sending heartbeats."));
        } else {
            send(ExecFrame.of(ExecFrame.Type.HEARTBEAT));
        }
    }

    private static ExecFrame exitFrame(ExitStatus exit) {
        return switch (exit) {
            case ExitStatus.Exited exited -> ExecFrame.of(ExecFrame.Type.EXIT, (byte) exited.code());
            case ExitStatus.Signalled signalled -> ExecFrame.of(ExecFrame.Type.EXIT, (byte) (128 + signalled.signal()));
            case ExitStatus.OutOfMemory memory -> ExecFrame.error("The command exceeded the task's memory limit.");
            case ExitStatus.Unknown unknown -> ExecFrame.error("The exit code is unknown; the task may have exited.");
        };
    }

    private void finish(ExecFrame last) {
        send(last);
        socket.close();
    }

    private void send(ExecFrame frame) {
        if (!socket.isClosed()) {
            socket.writeBinaryMessage(Buffer.buffer(frame.encode()));
        }
    }
}

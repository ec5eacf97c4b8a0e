package io.moorage.cli.tasks.client;

import io.moorage.api.TaskKey;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.HeapTrimmer;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.TaskApi;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A port on the loopback address whose connections go to a port of a task, each through a session of its own. */
public final class PortForward implements AutoCloseable {
    /** Further connections wait. An agent serves 256 sessions. */
    private static final int CONNECTIONS_MAX = 64;

    private static final int PORT_MAX = 65_535;

    private final Semaphore free = new Semaphore(CONNECTIONS_MAX);
    private final ServerSocket listener;

    /** Listens on the port, or on any free one for 0. */
    public PortForward(int localPort) {
        try {
            if (localPort < 0 || localPort > PORT_MAX) {
                throw new IOException("A port is a number up to " + PORT_MAX);
            }
            listener = new ServerSocket(localPort, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot listen on local port %d.".formatted(localPort),
                    e.getMessage() + ".",
                    "Choose another local port, or 0 for any free one.");
        }
    }

    /** Requests a session, which expires unless it is used. Fails if the caller may not reach the port. */
    public static TaskApi.PortTicket request(MasterClient master, TaskKey task, String port) {
        var request = ApiRequest.of(
                        TaskApi.OPEN_PORT,
                        task.frameworkId().value(),
                        task.taskId().value())
                .with(new TaskApi.PortRequest(port));
        return request.read(
                master.send(request)
                        .orFail(
                                "Cannot forward a port of task '%s'."
                                        .formatted(task.taskId().value()),
                                "See the task's state and ports with 'moor describe'. A batch job gets a port with --port or 'ports'."));
    }

    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /**
     * Serves connections in the background until it is closed.
     *
     * @param session requests the session of one connection, or returns empty to close the connection
     * @param failed receives the errors of single connections
     */
    public void start(
            MasterClient master, Supplier<Optional<TaskApi.PortTicket>> session, Consumer<FailedException> failed) {
        HeapTrimmer.start();
        Thread.ofPlatform().daemon().name("port-forward").start(() -> {
            while (!listener.isClosed()) {
                free.acquireUninterruptibly();
                try {
                    var socket = listener.accept();
                    Thread.ofPlatform().daemon().name("port-connection").start(() -> {
                        try {
                            serve(socket, master, session);
                        } catch (FailedException e) {
                            failed.accept(e);
                        } finally {
                            free.release();
                        }
                    });
                } catch (IOException closedOrAborted) {
                    free.release();
                }
            }
        });
    }

    private static void serve(Socket socket, MasterClient master, Supplier<Optional<TaskApi.PortTicket>> request) {
        try (socket) {
            var ticket = request.get();
            if (ticket.isEmpty()) {
                return;
            }
            try (var session = new ExecSocket(master, ticket.get().path())) {
                socket.setTcpNoDelay(true);
                var out = new PrintStream(socket.getOutputStream(), false, StandardCharsets.UTF_8);
                new ExecStreams(session, Optional.of(endingAtReset(socket.getInputStream())), Optional.empty())
                        .run(out, out);
            }
        } catch (IOException reset) {
            // The local program has gone.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Browsers reset the connections that they no longer need, which is not an error. */
    private static InputStream endingAtReset(InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public int read(byte[] buffer, int offset, int length) {
                try {
                    return super.read(buffer, offset, length);
                } catch (IOException reset) {
                    return -1;
                }
            }
        };
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

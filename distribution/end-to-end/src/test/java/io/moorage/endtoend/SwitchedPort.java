package io.moorage.endtoend;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A TCP load balancer that a shell command points at the first of {@code $MOOR_IMPORT_ENDPOINTS}. It never retries. */
final class SwitchedPort implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Path directory;

    SwitchedPort(Path directory, int backendPort) throws IOException {
        this.directory = directory;
        Files.writeString(directory.resolve("backend"), Integer.toString(backendPort));
        threads.execute(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    /** Returns a command that switches, and then waits for the connections that were open. */
    String command() {
        return """
                set -e; cd '%s'; set -- $MOOR_IMPORT_ENDPOINTS
                printf %%s "${1##*:}" > next; mv next backend
                for file in open*; do while [ -e "$file" ]; do sleep 0.1; done; done
                """.formatted(directory);
    }

    private void accept() {
        try {
            while (true) {
                var client = server.accept();
                threads.execute(() -> serve(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket client) {
        try (client) {
            var open = Files.createTempFile(directory, "open", "");
            int port = Integer.parseInt(Files.readString(directory.resolve("backend")));
            try (var backend = new Socket(InetAddress.getLoopbackAddress(), port)) {
                threads.execute(() -> copy(client, backend));
                copy(backend, client);
            } finally {
                Files.delete(open);
            }
        } catch (IOException refused) {
            // The client counts it as a failed request.
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The client counts an incomplete response as a failed request.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}

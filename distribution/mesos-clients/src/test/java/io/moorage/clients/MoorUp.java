package io.moorage.clients;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** {@code moor up} as an operator starts it, in a home of its own. */
final class MoorUp implements AutoCloseable {
    private static final int READY_SECONDS = 60;
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Path JAR = Path.of(System.getProperty("moorage.launcher", "../launcher/target/moor.jar"));

    private final Path home;
    private final int port;
    private Process process;

    MoorUp(Path home) throws IOException {
        this.home = home;
        try (var socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        process = up();
    }

    private Process up() throws IOException {
        var started = moor(
                "up", "--http", "127.0.0.1:" + port, "--runtime", "process", "--resources", "cpus:2;mem:256;disk:1000");
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        while (!ready()) {
            if (!started.isAlive() || System.nanoTime() > end) {
                throw new AssertionError("'moor up' is not ready: " + Files.readString(home.resolve("up.log")));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        return started;
    }

    private boolean ready() {
        var ready = address().resolve("/moorage/v1/ready");
        try {
            return HTTP.send(HttpRequest.newBuilder(ready).build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private Process moor(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dmoorage.home=" + JAR.toAbsolutePath().getParent(),
                "-jar",
                JAR.toAbsolutePath().toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve(arguments[0] + ".log").toFile()));
        builder.environment().put("HOME", home.toString());
        return builder.start();
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    URI schedulerApi() {
        return address().resolve("/api/v1/scheduler");
    }

    /** Dies at once, and comes back with what is on its disk. */
    void dieAndComeBack() throws IOException, InterruptedException {
        process.destroyForcibly().waitFor();
        process = up();
    }

    /** Ends its tasks, too. */
    @Override
    public void close() throws IOException, InterruptedException {
        moor("down").waitFor(60, TimeUnit.SECONDS);
        process.destroyForcibly().waitFor();
    }
}

package io.moorage.benchmarks.frameworks;

import io.moorage.benchmarks.cluster.BenchCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files of a service that serves one line, and a real proxy in front of it. */
final class RoutedPage implements AutoCloseable {
    private static final String SERVICE = """
            {moorage: 1, kind: service, id: page, command: exec python3 serve.py, workdir: ../src, port: 8080, routes: [page.test],
             stopTimeout: 1s, FIELDS}
            """;

    private static final String CODE = """
            import os
            from wsgiref.simple_server import make_server

            def page(request, respond):
                respond("200 OK", [])
                return [b"TEXT"]

            make_server("0.0.0.0", int(os.environ["PORT"]), page).serve_forever()
            """;

    private final int port;
    private final Process proxy;

    RoutedPage(BenchCluster cluster) throws IOException {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        proxy = cluster.launcher("proxy", "--http", "127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(cluster.folder().resolve("proxy.log").toFile())
                .start();
    }

    /** Writes the directories {@code deploy} and {@code src}, with further fields of the service, and returns the first. */
    static Path write(Path project, String fields, String text) throws IOException {
        var deploy = Files.createDirectories(project.resolve("deploy"));
        Files.writeString(deploy.resolve("page.yaml"), SERVICE.replace("FIELDS", fields));
        Files.writeString(
                Files.createDirectories(project.resolve("src")).resolve("serve.py"), CODE.replace("TEXT", text));
        return deploy;
    }

    boolean serves(String host, String text) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(5_000);
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
                            .formatted(host)
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains(text);
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        proxy.destroy();
        proxy.onExit().join();
    }
}

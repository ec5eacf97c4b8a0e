package io.moorage.endtoend;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;

/** A web server outside the cluster that counts how often tasks reach a named point, and can hold them there. */
final class TaskBarriers implements AutoCloseable {
    private final TestHost host;
    private final String url;
    private final MoorProcess server;

    TaskBarriers(TestHost host, int port) throws IOException {
        this.host = host;
        url = "http://%s:%d/".formatted(host.address(), port);
        server = host.start("barriers", "python3 -u -m http.server --bind %s %d".formatted(host.address(), port));
        host.await("curl -sS " + url, "barriers.log");
    }

    /** Returns a task's command that reaches a point and waits while it is held. The shell expands the name. */
    String command(String name) {
        return "curl -s -o /dev/null %1$sreached/%2$s; while curl -sf %1$sheld-%2$s; do sleep 0.2; done"
                .formatted(url, name);
    }

    void hold(String name) throws IOException {
        Files.createFile(host.home().resolve("held-" + name));
    }

    void release(String name) throws IOException {
        Files.delete(host.home().resolve("held-" + name));
    }

    long count(String name) {
        return server.output()
                .lines()
                .filter(line -> line.contains("GET /reached/" + name + " "))
                .count();
    }

    @Override
    public void close() {
        server.killHard();
    }
}

package io.moorage.endtoend;

import io.moorage.testing.Keepers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** A network namespace with its own Docker engine, in which a test runs {@code moor up}. */
final class SingleDockerHost {
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    TestHost start(Path home) throws Exception {
        Files.setAttribute(home, "unix:mode", 0755);
        AuthorShell.linkBuild(home.resolve("moorage"));
        var namespaces = new CabledHosts();
        started.push(namespaces);
        var host = new TestHost(
                "host",
                CabledHosts.MASTER,
                Path.of("/run/netns", namespaces.namespacePrefix() + "master"),
                home,
                Map.of(
                        "PATH",
                        home.resolve("moorage") + ":" + System.getenv("PATH"),
                        "MOOR_JAVA_HOME",
                        System.getProperty("java.home"),
                        "MOOR_JAVA_OPTS",
                        "-Xmx512m -XX:TieredStopAtLevel=1",
                        "MOOR_NO_CACHE",
                        "1",
                        "MOOR_WATCH",
                        "0s",
                        "DOCKER_HOST",
                        "unix://" + home.resolve("docker.sock")));
        var docker = new HostDocker(host);
        started.push(docker::stop);
        docker.awaitReady();
        return host;
    }

    void up(TestHost host, String flags) throws IOException {
        started.push(() -> Keepers.endBelow(host.home()));
        started.push(host.start("moor", "moor up --data data " + flags)::killHard);
        host.await("cat moor.log", "is ready");
    }

    void stop() throws Exception {
        for (var part : started) {
            part.close();
        }
    }
}

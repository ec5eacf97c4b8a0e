package io.moorage.endtoend;

import io.moorage.testing.Keepers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/** One host with its own network and Docker engine, a cluster, and a project in {@code app}. */
final class BuildHost {
    /** Gives a project a shell. */
    static final String BASE = """
            FROM scratch
            COPY busybox /bin/busybox
            RUN ["/bin/busybox", "--install", "-s", "/bin"]
            """;

    final TestHost host;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private AutoCloseable cluster = () -> {};

    BuildHost(Path home) throws Exception {
        TestHost.install(home);
        var namespaces = new CabledHosts();
        started.push(namespaces);
        host = TestHost.of("host", CabledHosts.MASTER, namespaces.namespace("master"), home, home)
                .with("MOOR_WATCH", "0s");
        var docker = new HostDocker(host);
        started.push(docker::stop);
        docker.awaitReady();
        started.push(() -> Keepers.endBelow(home));
        host.output("mkdir app registries; cp $(command -v busybox) app/");
    }

    /** Starts {@code moor up}, whose Buildah reads the settings in {@code registries}. */
    void up(String flags) throws IOException {
        host.output("rm -f moor.log");
        cluster = start(
                "moor",
                "unshare --mount --propagation slave sh -ec 'mount --bind registries /etc/containers/registries.conf.d; exec moor up --data data %s'"
                        .formatted(flags));
        host.await("cat moor.log", "is ready");
    }

    /** Starts a cluster with TLS and a firewall, and returns the shell of the team {@code shop}. */
    TestHost upWithTeam() throws IOException {
        host.output("moor cluster init; echo '{\"protect_services\": {}}' >policy.json");
        upAgain();
        host.output("moor token create operator --admin --save && moor plugin install firewall --data data");
        return host.with(
                        "MOOR_TOKEN",
                        host.output("moor team add shop 2>&1 | sed -n 's/.*--token //p'")
                                .strip())
                .with("DOCKER_HOST", "unix://" + host.home().resolve("no-docker.sock"));
    }

    private void upAgain() throws IOException {
        up(
                "--cluster-secret .moor/cluster.secret --bundle-max 64MB --bundle-quota 64MB --launch-policy policy.json --ip "
                        + host.address());
    }

    /** Kills the team's cluster, and starts it again. Its tasks continue. */
    void restart() throws Exception {
        kill();
        upAgain();
    }

    /** Kills the cluster. Its tasks continue. */
    void kill() throws Exception {
        cluster.close();
    }

    AutoCloseable start(String name, String commandLine) throws IOException {
        started.push(host.start(name, commandLine)::killHard);
        return started.getFirst();
    }

    void write(String path, String content) throws IOException {
        Files.writeString(host.home().resolve(path), content);
    }

    void stop() throws Exception {
        for (var one : started) {
            one.close();
        }
    }
}

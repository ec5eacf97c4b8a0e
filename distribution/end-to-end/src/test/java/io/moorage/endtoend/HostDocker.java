package io.moorage.endtoend;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;

/** A Docker engine in the network namespace of one host, so that containers publish their ports on its address. */
final class HostDocker {
    private final TestHost host;
    private final MoorProcess engine;

    /** Listens on the host's {@code DOCKER_HOST}. */
    HostDocker(TestHost host) throws IOException {
        this(host, "{\"storage-driver\": \"vfs\"}");
    }

    /** Uses the given content of {@code daemon.json}. */
    HostDocker(TestHost host, String config) throws IOException {
        this.host = host;
        Files.writeString(host.home().resolve("daemon.json"), config);
        // With /run/containerd hidden, the engine starts its own containerd in the same network namespace.
        engine = host.start("dockerd", """
                unshare --mount --propagation slave sh -ec '
                  mkdir -p /run/containerd && mount -t tmpfs none /run/containerd
                  exec dockerd --host $DOCKER_HOST --config-file daemon.json \\
                    --data-root $HOME/docker --exec-root $HOME/run --pidfile $HOME/docker.pid'""");
    }

    void awaitReady() {
        host.await("docker version --format 'engine {{.Server.Os}}' || cat dockerd.log", "engine linux");
    }

    void killContainers() {
        // A container may exit between the two commands.
        host.run("docker ps -q | xargs -r docker kill");
    }

    void stop() throws InterruptedException {
        killContainers();
        engine.stop();
    }
}

package io.moorage.benchmarks.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A shell with a Docker engine of its own, for a benchmark in its own network and mount namespaces. Scripts find the launcher in
 * {@code $MOOR} and the host's address in {@code $ADDRESS}.
 */
public final class PrivateDocker {
    public static final String ADDRESS = "192.0.2.1";

    private static final String START = """
            chmod 755 .; ip address add $ADDRESS dev lo
            mkdir -p /run/containerd; mount -t tmpfs none /run/containerd; echo '{}' >daemon.json
            dockerd -H $DOCKER_HOST --config-file daemon.json --data-root ~/docker --exec-root ~/run --pidfile ~/docker.pid >docker.log 2>&1 &
            timeout 60 sh -c 'until docker ps >/dev/null 2>&1; do sleep 0.2; done' || { cat docker.log; exit 1; }""";

    private static final String STOP = """
            "$MOOR" down --purge
            docker ps -q | xargs -r docker rm -f
            pid=$(cat docker.pid) && kill $pid && timeout 60 tail --pid=$pid -f /dev/null
            umount -q run/netns/default docker; true""";

    private final Programs programs;

    public PrivateDocker(String launcher, Path home, Map<String, String> variables) {
        var environment = new HashMap<>(variables);
        environment.put("MOOR", launcher);
        environment.put("ADDRESS", ADDRESS);
        environment.put("DOCKER_HOST", "unix://" + home.resolve("docker.sock"));
        programs = new Programs(home, environment);
    }

    public Path home() {
        return programs.home();
    }

    public void start() throws IOException, InterruptedException {
        shell(START);
    }

    /** Runs a script that must succeed, and returns its output. */
    public String shell(String script) throws IOException, InterruptedException {
        return programs.run("bash", "-ec", script);
    }

    /** Stops the cluster that a script has started, and then the engine. It also works after a failed start. */
    public void stop() throws IOException, InterruptedException {
        programs.run("bash", "-c", STOP);
    }
}

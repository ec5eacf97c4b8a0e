package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Keepers;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Two hosts that are network namespaces with no route out, each with an agent. The first has a master with TLS, and a
 * Docker engine. The tenants {@code red} and {@code blue} have confined tokens.
 */
final class TenantHosts implements AutoCloseable {
    static final List<String> ADDRESSES = List.of("192.0.2.1", "192.0.2.2");
    static final String IMAGE = "moorage-example/web:1";

    private static final String DOCKERD = """
            echo {} >$HOME/daemon.json
            exec unshare --mount --propagation slave sh -ec '
              mkdir -p /run/containerd && mount -t tmpfs none /run/containerd
              exec dockerd --host $DOCKER_HOST --config-file $HOME/daemon.json --storage-driver vfs \\
                --data-root $HOME/docker --exec-root $HOME/run --pidfile $HOME/docker.pid'""";

    final Path directory;
    final List<Shell> hosts = new ArrayList<>();
    private final List<Shell.Job> holders = new ArrayList<>();
    private final List<Shell.Job> servers = new ArrayList<>();
    private final Shell outside;
    private final FileChannel lock;

    TenantHosts(Path directory) throws Exception {
        this.directory = Files.setAttribute(directory, "unix:mode", 0755);
        outside = Shell.create(directory);
        lock = FileChannel.open(
                Files.createDirectories(Shell.CACHE).resolve("tests.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        lock.lock();
    }

    /** Returns an engine's example with a copy of its installation, because a role's user may not reach the original. */
    Example install(String engine) throws Exception {
        var example = Example.of(engine);
        example.install(outside);
        var source = example.installation();
        var home = directory.resolve(engine);
        outside.run("mkdir %2$s; cp -al %1$s/lib %2$s || cp -a %1$s/lib %2$s".formatted(source, home));
        if (engine.equals("ray") || engine.equals("dask")) {
            outside.run("/usr/bin/python3 -m venv --without-pip " + home);
        }
        if (engine.equals("ray")) {
            outside.run("""
                    sed '1s|.*|#!%2$s/bin/python3|' %1$s/bin/ray >%2$s/bin/ray
                    chmod +x %2$s/bin/ray""".formatted(source, home));
        }
        return example.with("{'home': '%s', 'passEnv': []}".formatted(home));
    }

    void start() throws Exception {
        for (var address : ADDRESSES) {
            addHost(address);
        }
        var first = hosts.getFirst();
        first.run("ip link add eth0 type veth peer name eth0 netns "
                + holders.getLast().process().pid());
        for (var host : hosts) {
            host.run("ip address add $ADDRESS/24 dev eth0; ip link set eth0 up");
        }
        var docker = serve(first, DOCKERD);
        first.run("moor cluster init");
        var master = serve(
                first,
                "exec moor master --http $ADDRESS:5050 --cluster-secret $HOME/.moor/cluster.secret --protect-services=false");
        master.await("the master", () -> Files.readString(master.log()).contains("listening"));
        first.run("moor token create operator --admin --save");
        var token = first.run("moor cluster token --uses 2 --master $ADDRESS:5050 2>/dev/null")
                .strip();
        docker.await("Docker", () -> first.run("docker version || true").contains("Server:"));
        // A task's command needs /bin/sh, which the example lacks.
        first.run("""
                examples/build-web-image.sh
                { echo FROM %1$s; echo 'RUN ["/bin/busybox", "ln", "-s", "busybox", "/bin/sh"]'; } |
                  docker build -q --network none -t %1$s -""".formatted(IMAGE));
        for (var host : hosts) {
            host.run("moor agent join %s --ip $ADDRESS --data $HOME/agent --no-start".formatted(token));
            serve(
                    host,
                    "exec moor agent --ip $ADDRESS --hostname $ADDRESS --data $HOME/agent --no-firewall --resources 'cpus:8;mem:16384;disk:16384'"
                            + (host.equals(first) ? "" : " --runtime process"));
        }
        servers.getLast().await("the agents", () -> ADDRESSES.stream().allMatch(first.run("moor agents")::contains));
    }

    private void addHost(String address) throws Exception {
        var home = Shell.create(Files.createDirectory(directory.resolve("host" + hosts.size())))
                .home();
        var holder = outside.start(
                "exec unshare --net sh -ec 'ip link set lo up; touch %s/isolated; exec cat'".formatted(home));
        holders.add(holder);
        holder.await("the namespace", () -> Files.exists(home.resolve("isolated")));
        hosts.add(new Shell(
                home,
                List.of(
                        "nsenter",
                        "--net",
                        "--target=" + holder.process().pid(),
                        "env",
                        "ADDRESS=" + address,
                        "DOCKER_HOST=unix://" + home.resolve("docker.sock"),
                        "MOOR_MASTER=https://%s:5050".formatted(ADDRESSES.getFirst()))));
        assertThat(hosts.getLast().run("ip route")).isEmpty();
    }

    private Shell.Job serve(Shell host, String command) throws Exception {
        servers.add(host.start(command));
        return servers.getLast();
    }

    /** Returns a shell on the first host whose token is confined to the role. */
    Shell tenant(String role) throws Exception {
        var first = hosts.getFirst();
        var token = first.run("moor token create %1$s --role %1$s 2>/dev/null".formatted(role))
                .strip();
        return new Shell(
                first.home(),
                Stream.concat(first.prefix().stream(), Stream.of("MOOR_TOKEN=" + token))
                        .toList());
    }

    /** Stops the servers, and kills what remains in the namespaces. */
    @Override
    public void close() throws Exception {
        try (lock) {
            if (!servers.isEmpty()) {
                hosts.getFirst().run("docker ps -q | xargs -r docker kill || true");
            }
            for (var server : servers.reversed()) {
                server.process().destroy();
                server.process().waitFor(Shell.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
            Keepers.endBelow(directory);
            for (var holder : holders) {
                var namespace = OfflineHost.namespace(holder.process().toHandle());
                assertThat(namespace).isNotEmpty().isNotEqualTo(OfflineHost.namespace(ProcessHandle.current()));
                ProcessHandle.allProcesses()
                        .filter(process -> OfflineHost.namespace(process).equals(namespace))
                        .forEach(ProcessHandle::destroyForcibly);
            }
        }
    }
}

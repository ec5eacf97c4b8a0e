package io.moorage.benchmarks.cluster;

import io.moorage.cli.Moor;
import io.moorage.cli.client.Credential;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A master with a store, and two agents that the real launcher starts. Only their logs remain in a given data directory. */
public final class StoreCluster implements AutoCloseable {
    public static final List<String> AGENTS = List.of("one", "two");

    private final Invocation user;
    private final Path folder;
    private final boolean temporary;
    private final Map<String, Process> agents = new ConcurrentHashMap<>();
    private final Cleanup cleanup;
    private volatile Optional<BenchMaster> master = Optional.empty();

    public StoreCluster(Optional<Path> data, Invocation user) throws IOException {
        this.user = user;
        temporary = data.isEmpty();
        var parent = Files.createDirectories(data.orElse(Path.of(System.getProperty("java.io.tmpdir"))));
        folder = Files.createTempDirectory(parent.toRealPath(), "moor-bench-");
        cleanup = new Cleanup(this::remove, user.err());
    }

    /** Returns before the agents have registered. */
    public void start(boolean tls, long diskMib) throws IOException {
        var started = BenchMaster.start(
                Optional.of(folder), user, tls, "--archive=" + Files.createDirectory(folder.resolve("store")));
        master = Optional.of(started);
        for (var name : AGENTS) {
            var agent = launcher(
                    name,
                    "agent",
                    "--master=127.0.0.1:" + started.endpoint().port(),
                    "--http=127.0.0.1:0",
                    // In the layout of "moor up", so that "moor down" stops its tasks and its keeper.
                    "--data=" + folder.resolve(name).resolve("agent"),
                    "--hostname=" + name,
                    "--runtime=process",
                    "--no-service-names",
                    "--switch-user=false",
                    "--resources=cpus:2;mem:%1$d;disk:%1$d".formatted(diskMib));
            if (tls) {
                agent.command().add("--cluster-secret=" + folder.resolve("cluster.secret"));
            }
            agents.put(name, agent.start());
        }
    }

    public MasterClient master() {
        return master.orElseThrow().client();
    }

    public Path folder() {
        return folder;
    }

    /** Runs a client command. */
    public void moor(String... arguments) throws IOException {
        var own = master.orElseThrow().invocation();
        var environment = new HashMap<>(own.environment());
        environment.put("MOOR_MASTER", master().address().url());
        if (Moor.run(
                        new Invocation(
                                user.err(), user.err(), environment, own.home(), own.clock(), List.of(arguments)),
                        arguments)
                != 0) {
            throw new IOException("'moor %s' failed.".formatted(String.join(" ", arguments)));
        }
    }

    private ProcessBuilder launcher(String agent, String... arguments) {
        var builder = new ProcessBuilder(System.getProperty("moorage.launcher", "moor"));
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeAll(Set.of("MOOR_MASTER", Credential.VARIABLE));
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(agent + ".log").toFile()));
    }

    @Override
    public void close() throws IOException {
        cleanup.close();
    }

    private void remove() throws IOException {
        agents.values().forEach(Process::destroy);
        if (master.isPresent()) {
            master.get().close();
        }
        for (var agent : agents.entrySet()) {
            agent.getValue().onExit().join();
            launcher(agent.getKey(), "down", "--data=" + folder.resolve(agent.getKey()))
                    .start()
                    .onExit()
                    .join();
        }
        try (var children = Files.list(folder)) {
            for (var child :
                    children.filter(path -> !path.toString().endsWith(".log")).toList()) {
                DiskFiles.deleteTree(child);
            }
        }
        if (temporary) {
            DiskFiles.deleteTree(folder);
        }
    }
}

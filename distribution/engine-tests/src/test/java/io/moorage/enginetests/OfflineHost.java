package io.moorage.enginetests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A network namespace that has no route out, with the engines installed and a {@link LocalCluster}. One runs at a time. */
final class OfflineHost implements AutoCloseable {
    static final String API = "http://127.0.0.1:5050";
    static final String CLUSTERS = API + "/moorage/v1/workloads/engine";

    /** An address for the agent that is not loopback, from the range for documentation (RFC 5737). */
    static final String HOST_IP = "192.0.2.1";

    private static final String RESOURCES = "cpus:8;mem:16384;disk:16384;gpus:2";
    private static final String OWN_PROCESS = ".*(/launcher/target/|keeper).*";

    final Shell shell;
    final String agentIp;
    private final LocalCluster cluster = new LocalCluster();
    private final Shell outside = Shell.create(cluster.home());
    private final FileChannel lock;
    private final Shell.Job holder;
    private final String namespace;

    /** Starts a host whose agent is on 127.0.0.1, as with {@code moor up}. */
    OfflineHost(String... engines) throws Exception {
        this("127.0.0.1", RESOURCES, examples(engines));
    }

    /** Starts a host whose agent is on {@link #HOST_IP}, as in a real cluster. */
    static OfflineHost onHostAddress(String... engines) throws Exception {
        return new OfflineHost(HOST_IP, RESOURCES, examples(engines));
    }

    /** The same, with the version of an engine that the example names. */
    static OfflineHost onHostAddress(Example example) throws Exception {
        return new OfflineHost(HOST_IP, RESOURCES, List.of(example));
    }

    /** Starts a host on 127.0.0.1 whose agent has these resources. */
    static OfflineHost with(String resources, String... engines) throws Exception {
        return new OfflineHost("127.0.0.1", resources, examples(engines));
    }

    /** Starts a host on 127.0.0.1, with the variant of an engine that the example names. */
    static OfflineHost with(Example example) throws Exception {
        return new OfflineHost("127.0.0.1", RESOURCES, List.of(example));
    }

    private static List<Example> examples(String... engines) throws IOException {
        var examples = new ArrayList<Example>();
        for (var engine : engines) {
            examples.add(Example.of(engine));
        }
        return examples;
    }

    private OfflineHost(String agentIp, String resources, List<Example> engines) throws Exception {
        this.agentIp = agentIp;
        lock = FileChannel.open(
                Files.createDirectories(Shell.CACHE).resolve("tests.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        lock.lock();
        try {
            for (var engine : engines) {
                engine.install(outside);
            }
        } catch (Exception | AssertionError notInstalled) {
            lock.close();
            throw notInstalled;
        }
        holder = outside.start("exec unshare --net sh -ec 'ip link set lo up; touch $HOME/isolated; exec cat'");
        holder.await("the namespace", () -> Files.exists(file("isolated")));
        namespace = namespace(holder.process().toHandle());
        assertThat(namespace).isNotEmpty().isNotEqualTo(namespace(ProcessHandle.current()));
        var inside = List.of(
                "nsenter",
                "--net",
                "--target=" + holder.process().pid(),
                "env",
                "MOOR_MASTER=127.0.0.1:5050",
                "ENGINE_CACHE=" + Shell.CACHE);
        shell = new Shell(outside.home(), inside);
        try {
            if (agentIp.equals(HOST_IP)) {
                // Both ends stay in the namespace, and a /32 adds no route.
                shell.run("ip link add host0 type veth peer name host1; ip address add %s/32 dev host0"
                        .formatted(HOST_IP));
                shell.run("ip link set host0 up; ip link set host1 up");
            }
            assertThat(shell.run("ip route")).isEmpty();
            cluster.inside(inside)
                    .startMasterAndAgent(
                            "--ip=" + agentIp,
                            "--runtime=process",
                            "--resources=" + resources,
                            "--hadoop-home=" + file("hadoop-client"));
            awaitReady();
        } catch (AssertionError notStarted) {
            close();
            throw notStarted;
        }
    }

    private void awaitReady() {
        await(
                "the engines framework and the agent",
                () -> get(CLUSTERS).has("workloads")
                        && get(API + "/slaves").at("/slaves/0/active").asBoolean());
    }

    void restartMaster() throws Exception {
        cluster.master().killHard();
        cluster.master().startAgain();
        awaitReady();
    }

    Path file(String name) {
        return outside.home().resolve(name);
    }

    /** Returns the JSON at a URL, or a missing node if the request fails. */
    JsonNode get(String url) throws Exception {
        return Example.JSON.readTree(shell.run("curl -fs -m 60 --noproxy '*' '%s' || true".formatted(url)));
    }

    void await(String description, Callable<Boolean> condition) {
        Await.atMost(Shell.TIMEOUT).reporting(cluster.master()::output).until(description, () -> {
            assertThat(cluster.master().alive()).as(cluster.master()::output).isTrue();
            return condition.call();
        });
    }

    /** Starts a cluster with {@code moor run}, and waits until it is ready. */
    Deployment run(Example example) throws Exception {
        assertThat(shell.run("moor run " + example.write(shell.home())))
                .contains("http://" + agentIp + ":", "Submit a job");
        return new Deployment(this, example.id());
    }

    /** Returns the processes whose {@code MESOS_SANDBOX} contains the text, such as a task ID. */
    List<ProcessHandle> processes(String text) {
        return ProcessHandle.allProcesses()
                .filter(process -> namespace(process).equals(namespace))
                .filter(process ->
                        environment(process).getOrDefault("MESOS_SANDBOX", "").contains(text))
                .toList();
    }

    /** Returns the command lines of all processes in the namespace except Moorage's own. */
    List<String> foreignProcesses() {
        return foreign().map(OfflineHost::commandLine).toList();
    }

    /** Returns the engines' TCP listeners that are not bound to the agent's address. */
    List<Listener> listenersOffAgentAddress() throws Exception {
        return shell.run("ss -Hltnp")
                .lines()
                .flatMap(line -> Listener.parse(line).stream())
                .filter(listener ->
                        !listener.host().equals(agentIp) && !listener.command().matches(OWN_PROCESS))
                .toList();
    }

    void killForeignProcesses() throws Exception {
        await(
                "killed processes to exit",
                () -> foreign().filter(ProcessHandle::destroyForcibly).toList().isEmpty());
    }

    private Stream<ProcessHandle> foreign() {
        return processes("").stream()
                .filter(process -> process.pid() != holder.process().pid()
                        && !commandLine(process).matches(OWN_PROCESS));
    }

    private static String commandLine(ProcessHandle process) {
        return process.info().commandLine().orElse("");
    }

    static Map<String, String> environment(ProcessHandle process) {
        try {
            return Stream.of(new String(Files.readAllBytes(Path.of("/proc/" + process.pid() + "/environ")), UTF_8)
                            .split("\0", -1))
                    .map(entry -> entry.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, second) -> first));
        } catch (IOException exited) {
            return Map.of();
        }
    }

    static String namespace(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/ns/net"))
                    .toString();
        } catch (IOException exited) {
            return "";
        }
    }

    /** Kills everything in the namespace, and keeps the output of the tasks. */
    @Override
    public void close() throws Exception {
        try (lock;
                cluster) {
            for (var left = processes(""); !left.isEmpty(); left = processes("")) {
                left.forEach(ProcessHandle::destroyForcibly);
            }
            cluster.kill();
            outside.run(
                    "find $HOME \\( -name 'std???' -o -name syslog -o -name master.log -o -name agent.log \\) -exec tail -n 300 {} + >distribution/engine-tests/target/logs/tasks-${HOME##*/}.log");
        }
    }
}

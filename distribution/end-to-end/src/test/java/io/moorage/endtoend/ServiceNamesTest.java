package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.isolation.CgroupIsolator;
import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Services by name, on two hosts that are network namespaces. The clients run on {@code node}, which has Docker and a
 * private /etc. The service {@code /red/db} greets with its agent's address, and then echoes.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceNamesTest {
    private static final String MASTER = CabledHosts.MASTER;
    private static final String NODE = CabledHosts.address(0);
    private static final String IMAGE = MultiHostCluster.IMAGE;
    private static final String CONNECT = "busybox nc db.red.moorage 5432 </dev/null";
    private static final String IDLE = "exec busybox sleep 1000";
    private static final String DB = """
            {"id": "/red/db", "role": "red", "cpus": 0.1, "mem": 32, "constraints": [["hostname", "IS", "%s"]],
             "cmd": "exec busybox nc -ll -p $PORT0 -e sh -c 'echo from $MOORAGE_HOST_IP; cat'",
             "portDefinitions": [{"port": 0, "labels": {"VIP_0": "db:5432"}}],
             "healthChecks": [{"protocol": "MESOS_TCP", "intervalSeconds": 1, "timeoutSeconds": 1}]}""";

    private static final List<MoorProcess> SERVERS = new ArrayList<>();
    private static Path directory;
    private static CabledHosts namespaces;
    private static TestHost master;
    private static TestHost node;
    private static HostDocker docker;
    private static MoorProcess agent;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
        directory = temporary;
        TestHost.install(directory);
        namespaces = new CabledHosts("node");
        master = host("master", MASTER);
        node = host("node", NODE);
        docker = new HostDocker(node);
        Files.writeString(master.home().resolve("policy.json"), """
                {"roles": {"red": {}, "blue": {}}}""");
        SERVERS.add(master.start(
                "master",
                "moor master --http %s:5050 --insecure-listen --launch-policy policy.json".formatted(MASTER)));
        SERVERS.add(master.start("agent", agentCommand(master) + " --runtime process"));
        docker.awaitReady();
        node.output(AuthorShell.ROOT.resolve("examples/build-web-image.sh").toString());
        node.output("cp -a /etc etc; echo '10.1.2.3 printer' >>etc/hosts");
        agent = node.start(
                "agent",
                "unshare --mount --propagation slave sh -ec 'mount --bind etc /etc; exec %s'"
                        .formatted(agentCommand(node)));
        SERVERS.add(agent);
        master.await("moor agents", "master", "node", "docker");
    }

    private static String agentCommand(TestHost host) {
        return "moor agent --data %s --master %s:5050 --ip %s --hostname %s --insecure-listen --resources \"cpus:4;mem:4096\""
                .formatted(host.home().resolve("agent"), MASTER, host.address(), host.name());
    }

    private static TestHost host(String name, String address) throws IOException {
        return namespaces
                .shell(name, name, address, directory)
                .with("MOOR_MASTER", "http://" + MASTER + ":5050")
                .with("MOOR_WATCH", "0s");
    }

    @AfterAll
    static void stop() throws Exception {
        SERVERS.forEach(MoorProcess::killHard);
        Keepers.endBelow(directory);
        docker.stop();
        namespaces.close();
        List.of(master, node)
                .forEach(host -> CgroupIsolator.removeLeft(host.home().resolve("agent/isolation")));
    }

    @Test
    @Order(1)
    void shouldGiveRunningTasksANewServiceWithoutAForwarderBefore() throws IOException {
        run(app("/red/process", IDLE, ""));
        run(app("/red/bridge", IDLE, container("BRIDGE")));
        run(app("/red/host", IDLE, container("HOST")));
        assertThat(forwarderPidFile()).doesNotExist();

        run(DB.formatted("master"));

        for (var client : List.of("process", "bridge", "host")) {
            master.await(exec("/red/" + client, CONNECT), "from " + MASTER);
        }
        assertThat(master.output("moor describe /red/db")).contains("db.red.moorage", "5432");
        assertThat(node.home().resolve("etc/hosts")).content().doesNotContain("moorage");
    }

    @Test
    @Order(2)
    void shouldConnectAsTheFirstActionOfAnyTaskAndInChecks() throws IOException {
        var first = CONNECT + "; echo result $?; " + IDLE;
        var check = """
                "healthChecks": [{"protocol": "COMMAND", "intervalSeconds": 1, "timeoutSeconds": 1, "command": {"value": "%s"}}],""".formatted(CONNECT);
        run(app("/red/first-process", first, check));
        run(app("/red/first-bridge", first, container("BRIDGE")));
        run("""
                {"id": "/red/first-pod", "role": "red", "networks": [{"mode": "container/bridge"}],
                 "containers": [{"name": "main", "resources": {"cpus": 0.1, "mem": 32},
                   "image": {"kind": "DOCKER", "id": "%s"}, "exec": {"command": {"argv": ["sh", "-c", "%s"]}}}]}""".formatted(IMAGE, first));

        for (var client : List.of("process", "bridge", "pod")) {
            assertThat(master.await("moor logs /red/first-" + client, "result")).contains("from " + MASTER, "result 0");
        }
        master.await("moor describe /red/first-process", "1 healthy");
    }

    @Test
    @Order(3)
    void shouldKeepOtherNamesAlsoWhenTheHostReplacesItsFile() {
        assertThat(master.output(exec("/red/bridge", "busybox hostname -i"))).startsWith("172.");
        assertThat(master.output(exec("/red/host", "busybox cat /etc/hosts"))).contains("printer");

        node.output("sed -i s/printer/scanner/ etc/hosts");

        master.await(exec("/red/process", "getent hosts scanner && " + CONNECT), "10.1.2.3", "from " + MASTER);
    }

    @Test
    @Order(4)
    void shouldHideAServiceFromAnotherTenant() throws IOException {
        run(app("/blue/process", IDLE, ""));
        run(app("/blue/bridge", IDLE, container("BRIDGE")));
        var address = master.output(exec("/red/process", "getent hosts db.red.moorage"))
                .split(" ", 2)[0];

        for (var client : List.of("/blue/process", "/blue/bridge")) {
            assertThat(master.output(exec(client, "busybox cat /etc/hosts"))).doesNotContain("db.red");
            assertThat(master.run(exec(client, "busybox nc %s 5432 </dev/null".formatted(address)))
                            .output())
                    .doesNotContain("from " + MASTER);
        }
        node.await("cat agent/names/forwarder.log", "may not see the service");
    }

    @Test
    @Order(5)
    void shouldKeepAConnectionThroughAnAgentRestart() throws IOException {
        // The task waits for a line in a file, and then sends it over the connection that it opened at its start.
        var signal = Files.createFile(directory.resolve("signal"));
        run(app("/red/open", "tail -f %s | busybox nc db.red.moorage 5432".formatted(signal), ""));
        var output = "find agent/work -path '*red_open*' -name stdout -exec cat {} +";
        node.await(output, "from " + MASTER);
        var forwarder = Files.readString(forwarderPidFile());

        agent.killHard();
        Files.writeString(signal, "without an agent\n");
        node.await(output, "without an agent");
        agent.startAgain();
        master.await(exec("/red/bridge", CONNECT), "from " + MASTER);
        Files.writeString(signal, "without an agent\nafter the restart\n");

        assertThat(node.await(output, "after the restart")).containsOnlyOnce("from " + MASTER);
        assertThat(forwarderPidFile()).hasContent(forwarder);
    }

    @Test
    @Order(6)
    void shouldFollowAnInstanceThatMovesAndReplaceADeadForwarder() throws IOException {
        forwarder().destroyForcibly();

        run(DB.formatted("node"));

        for (var client : List.of("process", "bridge", "host")) {
            master.await(exec("/red/" + client, CONNECT), "from " + NODE);
        }
    }

    @Test
    @Order(7)
    void shouldExitWhenNeitherTheAgentNorATaskIsLeft() throws IOException {
        var workingDirectory = Path.of("/proc/" + forwarder().pid() + "/cwd");

        agent.killHard();
        Keepers.endBelow(node.home());
        docker.killContainers();

        Await.until("the forwarder exits", () -> !Files.exists(workingDirectory));
    }

    private static Path forwarderPidFile() {
        return node.home().resolve("agent/names/forwarder.pid");
    }

    private static ProcessHandle forwarder() throws IOException {
        return ProcessHandle.of(
                        Long.parseLong(Files.readString(forwarderPidFile()).strip()))
                .orElseThrow();
    }

    private static String app(String id, String command, String fields) {
        var start = fields.contains(IMAGE) ? "\"args\": [\"sh\", \"-c\", \"%s\"]" : "\"cmd\": \"%s\"";
        return """
                {"id": "%s", "role": "%s", "cpus": 0.1, "mem": 32, %s %s, "constraints": [["hostname", "IS", "node"]]}""".formatted(
                        id,
                        id.split("/", -1)[1],
                        fields.contains("BRIDGE") ? fields : fields + "\"portDefinitions\": [],",
                        start.formatted(command));
    }

    private static String container(String network) {
        return """
                "container": {"type": "DOCKER", "docker": {"image": "%s", "network": "%s"}%s},""".formatted(IMAGE, network, network.equals("BRIDGE") ? ", \"portMappings\": []" : "");
    }

    private static void run(String definition) throws IOException {
        Files.writeString(master.home().resolve("definition.json"), definition);
        master.output("moor run definition.json");
    }

    private static String exec(String app, String script) {
        return "moor exec %s -- busybox sh -c '%s'".formatted(app, script);
    }
}

package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Three masters, two agents and a proxy under constant load. The app's server does not shut down gracefully. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(OS.LINUX)
class ZeroDowntimeTest {
    private static final String APP = "/v2/apps/web";
    private static final int CONTAINER_PORT = 8080;
    private static final String SERVER = """
        cd "$MESOS_SANDBOX" && /bin/busybox mkdir cgi-bin && echo $VERSION > index.html
        [ $VERSION = v3 ] || echo ok > health
        echo '#!/bin/busybox sh
        body=$(/bin/busybox head -c $CONTENT_LENGTH)
        printf "Content-Type: text/plain\\\\r\\\\n\\\\r\\\\n"; echo $body$VERSION' > cgi-bin/echo
        /bin/busybox chmod +x cgi-bin/echo
        exec /bin/busybox httpd -f -p ADDRESS
        """;

    private final Map<String, MoorProcess> masters = new LinkedHashMap<>();
    private final List<MoorProcess> processes = new ArrayList<>();
    private final String image = "moorage-test/web:" + UUID.randomUUID();
    private Path home;

    @Test
    void shouldFailNoRequestToProcesses() throws Exception {
        run("process", Json.object());
    }

    @Tag("docker")
    @ParameterizedTest
    @ValueSource(strings = {"host", "container/bridge"})
    void shouldFailNoRequestToContainers(String network) throws Exception {
        TestEngine.require();
        var context = Files.createDirectory(home.resolve("image"));
        Files.copy(Path.of("/bin/busybox"), context.resolve("busybox"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(
                context.resolve("Dockerfile"),
                "FROM scratch\nLABEL test=%s\nCOPY busybox /bin/busybox\nCOPY busybox /bin/sh\n".formatted(image));
        var docker = TestEngine.client();
        docker.buildImageCmd(context.toFile()).withTags(Set.of(image)).start().awaitImageId();
        var app = Json.object();
        app.putObject("container").put("type", "DOCKER").putObject("docker").put("image", image);
        app.putArray("networks").addObject().put("mode", network);
        try {
            run("auto", app);
        } finally {
            killProcesses();
            docker.listContainersCmd()
                    .withShowAll(true)
                    .withLabelFilter(Map.of("test", image))
                    .exec()
                    .forEach(container -> docker.removeContainerCmd(container.getId())
                            .withForce(true)
                            .exec());
            docker.removeImageCmd(image).withForce(true).exec();
        }
    }

    private void run(String runtime, ObjectNode app) throws Exception {
        // given
        startCluster(runtime);
        var http = Ports.masterAddress();
        var dns = Ports.masterAddress();
        int servicePort = port(Ports.masterAddress());
        deploy(define(app, servicePort));
        var proxy = start("proxy", "proxy", "--master", leader() + "," + all(), "--http", http, "--dns", dns);
        await("the proxy listens", () -> proxy.output().contains("Proxy listening"));

        // when
        var load = new HttpLoad("web.test", List.of(port(http), servicePort));
        try (load) {
            await(
                    "slow requests succeed",
                    () -> load.successes().containsKey("POST v1")
                            || !load.failures().isEmpty());
            deploy(version("v2", 600));
            assertThat(load.failures()).as("rolling upgrade").isEmpty();

            deploy(version("v3", 5));
            assertThat(app().at("/env/VERSION").asText()).isEqualTo("v2");
            assertThat(load.failures()).as("rollback").isEmpty();

            drainAnAgent();
            assertThat(load.failures()).as("drain").isEmpty();

            upgradeThroughAFailover();
            await("the last version serves", () -> load.successes().containsKey("POST v4"));
        }

        // then
        System.out.println("Requests through the proxy (" + runtime + "): " + load.successes());
        assertThat(load.failures()).as("failover").isEmpty();
        assertThat(load.successes()).containsOnlyKeys("GET v1", "POST v1", "GET v2", "POST v2", "GET v4", "POST v4");
        var ports = app().path("tasks")
                .valueStream()
                .map(task -> task.at("/ports/0").asInt())
                .collect(Collectors.toSet());
        await("DNS lists the instances", () -> resolve(port(dns)).equals(ports));
        autoscaleDown();
    }

    private void drainAnAgent() throws Exception {
        var agent = app().at("/tasks/0/slaveId").asText();
        var drain = start("drain", "drain", agent, "--master", all());
        assertThat(drain.exitCode()).as(drain::output).isZero();
        await(
                "the instances have moved",
                () -> settled(2) && !app().findValuesAsText("slaveId").contains(agent));
    }

    /** Kills the leader when the first old instance has been withdrawn, and its requests are still in progress. */
    private void upgradeThroughAFailover() throws InterruptedException {
        var old = app().path("tasks").findValuesAsText("id");
        var leader = leader();
        update(version("v4", 600));
        await(
                "an instance is withdrawn",
                () -> !get("/v2/discovery/apps/web").findValuesAsText("id").containsAll(old));
        masters.remove(leader).killHard();
        await("the upgrade ends", () -> settled(2));
    }

    private void autoscaleDown() {
        update(Json.read("{\"autoscale\":{\"maxInstances\":2,\"memPercent\":90,\"stabilizationSeconds\":0}}"));
        await("measured memory scales the app down", () -> settled(1));
        assertThat(get("/v2/autoscale/web").at("/decisions/0/reason").asText()).startsWith("Memory use is");
        assertThat(get("/moorage/v1/usage/tasks").at("/tasks/0/used/mem").asDouble(-1))
                .isBetween(0.0, 64.0);
    }

    private static JsonNode define(ObjectNode app, int servicePort) {
        boolean bridged = app.at("/networks/0/mode").asText().equals("container/bridge");
        app.put("cmd", SERVER.replace("ADDRESS", bridged ? Integer.toString(CONTAINER_PORT) : "127.0.0.1:$PORT0"))
                .put("instances", 2)
                .put("cpus", 0.5)
                .put("mem", 64)
                .put("taskKillGracePeriodSeconds", 1);
        if (bridged) {
            app.withArray("/container/portMappings")
                    .addObject()
                    .put("containerPort", CONTAINER_PORT)
                    .put("servicePort", servicePort);
        } else {
            app.putArray("ports").add(servicePort);
        }
        app.putObject("labels").put("HAPROXY_0_VHOST", "web.test").put("HAPROXY_0_MODE", "tcp");
        app.putArray("healthChecks")
                .addObject()
                .put("protocol", "MESOS_HTTP")
                .put("path", "/health")
                .put("delaySeconds", 0)
                .put("intervalSeconds", 1);
        return app.setAll(version("v1", 600));
    }

    private static ObjectNode version(String name, int deadlineSeconds) {
        var app = Json.object();
        app.putObject("env").put("VERSION", name);
        app.putObject("upgradeStrategy")
                .put("maximumOverCapacity", 0.5)
                .put("autoRollback", true)
                .put("progressDeadlineSeconds", deadlineSeconds);
        return app;
    }

    private void startCluster(String runtime) throws IOException {
        var addresses = List.of(Ports.masterAddress(), Ports.masterAddress(), Ports.masterAddress());
        for (var address : addresses) {
            var name = "m" + masters.size();
            masters.put(
                    address,
                    start(
                            name,
                            "master",
                            "--http",
                            address,
                            "--masters",
                            String.join(",", addresses),
                            "--data",
                            home.resolve(name).toString()));
        }
        // Below the ephemeral ports, and apart from those of other tests and their agents.
        for (int from : List.of(30_300, 30_350)) {
            start(
                    "a" + from,
                    "agent",
                    "--master",
                    all(),
                    "--http",
                    "127.0.0.1:0",
                    "--ip",
                    "127.0.0.1",
                    "--runtime",
                    runtime,
                    "--resources",
                    "cpus:4;mem:1024;ports:[%d-%d]".formatted(from, from + 49),
                    "--data",
                    home.resolve("a" + from).toString());
        }
        await(
                "the cluster is ready",
                () -> get("/moorage/v1/state").path("agents").size() == 2
                        && get("/v2/apps").has("apps"));
    }

    private MoorProcess start(String name, String... arguments) throws IOException {
        processes.add(new MoorProcess(home, name, arguments));
        return processes.getLast();
    }

    private void deploy(JsonNode change) {
        update(change);
        await("the deployment ends", () -> settled(2));
    }

    private void update(JsonNode change) {
        var response = client().put(APP, change);
        assertThat(response.ok()).as("%s", response).isTrue();
    }

    private boolean settled(int instances) {
        var app = app();
        return app.path("deployments").isEmpty()
                && app.path("tasks").size() == instances
                && app.path("tasksHealthy").asInt() == instances;
    }

    private static Set<Integer> resolve(int dnsPort) {
        var question = org.xbill.DNS.Record.newRecord(
                Name.fromConstantString("_web._tcp.marathon.mesos."), Type.SRV, DClass.IN);
        try {
            return new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), dnsPort))
                    .send(Message.newQuery(question)).getSection(Section.ANSWER).stream()
                            .map(answer -> ((SRVRecord) answer).getPort())
                            .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String leader() {
        return "127.0.0.1:" + get("/moorage/v1/discovery").at("/leader/port").asInt();
    }

    private JsonNode app() {
        return get(APP).path("app");
    }

    private JsonNode get(String path) {
        var response = client().get(path);
        assertThat(response.ok()).as("%s", response).isTrue();
        return response.json();
    }

    private MasterClient client() {
        return new MasterClient(MasterAddress.parseAll(all(), "the test").getFirst(), "the test");
    }

    private String all() {
        return String.join(",", masters.keySet());
    }

    private static int port(String address) {
        return MasterAddress.parse(address, "the test").port();
    }

    private void await(String what, Supplier<Boolean> condition) {
        Outages.AWAIT_LONG
                .reporting(() -> processes.stream().map(MoorProcess::output).collect(Collectors.joining("\n")))
                .until(what, condition::get);
    }

    private void killProcesses() throws InterruptedException {
        for (var process : processes) {
            process.killHard();
        }
    }

    @BeforeEach
    void createHome() throws IOException {
        home = Files.createTempDirectory("moor"); // JUnit's directories are too long for a socket's path.
    }

    @AfterEach
    void stop() throws Exception {
        killProcesses();
        Keepers.endBelow(home);
        try (var paths = Files.walk(home)) {
            paths.sorted(Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        }
    }
}

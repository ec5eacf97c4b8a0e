package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.testing.Keepers;
import io.moorage.testing.StockImages;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/start/first-cluster.md, so a team's database runs in an image that the cluster has built. A local registry takes
 * the place of Docker Hub, and Pebble that of Let's Encrypt.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("buildah")
@Tag("registry")
@Tag("pebble")
@Tag("nginx")
@Tag("patroni")
class FirstClusterTest {
    private static final List<String> NAMES = List.of("host1", "host2", "host3");
    private static final String REGISTRY = CabledHosts.MASTER + ":5000";
    private static final String SITE = "curl -sS https://shop.example.org";

    /** Writes through the URL, from another container. */
    private static final String ORDER = """
            moorage: 1
            kind: job
            id: shop-order
            build: db
            command: /usr/lib/postgresql/*/bin/psql "$DATABASE_URL" -c "insert into orders values ('rope')"
            env: {DATABASE_URL: {secret: postgres/shop/db/url}}
            """;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Deque<String> commands = new ArrayDeque<>();
    private final List<TestHost> hosts = new ArrayList<>();
    private final Map<TestHost, HostDocker> engines = new LinkedHashMap<>();
    private final SupervisedServices services = new SupervisedServices(
            "unshare --mount --propagation slave sh -ec 'mount --bind ../registries /etc/containers/registries.conf.d; exec \"$@\"' -");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private FaultNetwork network;
    private TestHost laptop;
    private Pebble pebble;

    @BeforeEach
    void createHosts() throws Exception {
        TestHost.install(directory);
        var namespaces = new CabledHosts(NAMES.toArray(String[]::new));
        started.push(namespaces);
        network = new FaultNetwork(namespaces.namespacePrefix(), NAMES);
        laptop = namespaces.shell("laptop", FaultNetwork.ROUTER, CabledHosts.MASTER, directory);
        for (var name : NAMES) {
            var host = namespaces.shell(name, name, CabledHosts.address(hosts.size()), directory);
            var engine = new HostDocker(
                    host, "{\"storage-driver\": \"overlay2\", \"insecure-registries\": [\"%s\"]}".formatted(REGISTRY));
            started.push(engine::stop);
            hosts.add(host);
            engines.put(host, engine);
        }
        started.push(() -> Keepers.endBelow(directory));
        started.push(services::stop);
        pebble = new Pebble(
                List.of("nsenter", "--net=" + laptop.namespace()),
                directory.resolve("pebble"),
                laptop.address(),
                new InetSocketAddress(hosts.getFirst().address(), 80),
                Duration.ofDays(90));
        started.push(pebble);
        engines.values().forEach(HostDocker::awaitReady);
    }

    @AfterEach
    void stop() throws Exception {
        for (var one : started) {
            one.close();
        }
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldKeepTheSiteAndTheRowWhenThePrimarysHostIsLost() throws Exception {
        readGuide();
        publishBaseImages();
        setUpHosts();
        pointDnsTo(hosts.getFirst());

        assertThat(type()).contains("Welcome to the shop");
        laptop.output("moor postgres backup db");
        var described = type();
        var lost = hosts.stream()
                .filter(host -> described
                        .lines()
                        .anyMatch(line ->
                                line.matches(" *m. +(%s|%s) +primary.*".formatted(host.name(), host.address()))))
                .findFirst()
                .orElseThrow();

        var began = Instant.now();
        turnOff(lost);

        assertThat(type().lines()).contains("anchor");
        System.out.printf(
                "The row was back after %d s.%n",
                Duration.between(began, Instant.now()).toSeconds());
        assertThat(commands).isEmpty();
        pointDnsTo(hosts.get(lost.equals(hosts.getFirst()) ? 1 : 0));
        laptop.await(SITE, "Welcome to the shop");
        Files.writeString(laptop.home().resolve("site/order.yaml"), ORDER);
        assertThat(laptop.output("moor run site/order.yaml; moor postgres psql db -- -Atc 'table orders'"))
                .contains("anchor\nrope\n");
    }

    /** Saves the guide's files, and keeps its blocks of commands for later. */
    private void readGuide() throws IOException {
        var page = Files.readString(AuthorShell.ROOT.resolve("docs/start/first-cluster.md"));
        for (var step : Tutorial.read(page).steps()) {
            switch (step) {
                case Tutorial.Type type -> commands.add(type.commands());
                case Tutorial.WriteFile file -> {
                    var path = laptop.home().resolve("site").resolve(file.path());
                    Files.createDirectories(path.getParent());
                    Files.writeString(path, file.content());
                }
            }
        }
    }

    /** Runs the guide's next block of commands on the reader's computer. */
    private String type() throws IOException {
        var block = commands.remove();
        var shell = laptop.with("BLOCK", "cd site; " + block).start("block" + commands.size(), "bash -ec \"$BLOCK\"");
        Outages.AWAIT_LONG
                .atMost(Outages.LONG_TIMEOUT.multipliedBy(2))
                .reporting(shell::output)
                .until("the guide's commands finish", () -> !shell.alive());
        assertThat(shell.exitCode()).as(block + shell.output()).isZero();
        return shell.output();
    }

    /** The build has no network, so its base image already has the packages that the guide installs. */
    private void publishBaseImages() throws IOException {
        laptop.output("""
                echo "{version: 0.1, storage: {filesystem: {rootdirectory: images}}, http: {addr: '%1$s'}}" >registry.yml
                mkdir ../registries
                echo 'registry = [{prefix = "docker.io", location = "%1$s", insecure = true}]' >../registries/hub.conf
                """.formatted(REGISTRY));
        started.push(laptop.start("registry", "docker-registry serve registry.yml")::killHard);
        var packages = laptop.output("sed -n 's/.*--no-install-recommends //p' site/db/Dockerfile");
        var debian = REGISTRY + "/library/debian:12";
        var nginx = REGISTRY + "/library/nginx";
        laptop.await("curl -s %s/v2/".formatted(REGISTRY), "{}");
        hosts.getFirst().output(StockImages.debian(debian, packages.strip()) + StockImages.nginx(nginx));
        hosts.getFirst().output("docker push %s; docker push %s".formatted(debian, nginx));
    }

    private void setUpHosts() throws IOException {
        var first = hosts.getFirst();
        var lines = commands.remove().lines().toList();
        var setup = lines.getFirst()
                .replace("/mnt/shared/moorage", directory.resolve("store").toString())
                .replaceFirst("https://\\S+", pebble.directoryUrl() + " --set master.acme-ca=" + pebble.authority());
        var printed = services.setUp(first, setup + " --ip " + first.address() + hostName(first));
        first.await("moor agents", first.name());
        var team = Json.read(first.output(lines.getLast() + " -o json"));
        var join = commands.remove().strip();
        for (int i = 1; i < hosts.size(); i++) {
            var token = printed.requiredAt("/join/master/" + (i - 1)).asText().replaceFirst(".*--join ", "");
            services.setUp(hosts.get(i), join.replace("TOKEN", token) + hostName(hosts.get(i)));
        }
        // With systemd, the command itself waits for this.
        first.await("moor agents", NAMES.toArray(String[]::new));
        first.await("moor masters -o json | grep -o STANDS_BY | paste -sd,", "STANDS_BY,STANDS_BY");
        laptop.output(team.required("command").asText());
    }

    /** All namespaces have the same host name. */
    private static String hostName(TestHost host) {
        return " --set agent.hostname=" + host.name();
    }

    private void pointDnsTo(TestHost host) throws IOException {
        Files.writeString(
                laptop.home().resolve(".curlrc"),
                "cacert %s%nresolve shop.example.org:443:%s%n".formatted(pebble.roots(), host.address()));
    }

    /** The cable goes first, so that no other host sees a connection close. */
    private void turnOff(TestHost host) throws Exception {
        var lost = List.of(hosts.indexOf(host));
        var others = IntStream.range(0, hosts.size())
                .filter(number -> !lost.contains(number))
                .boxed()
                .toList();
        network.drop(lost, others);
        network.drop(others, lost);
        host.output("ip address flush dev eth0");
        services.kill(host);
        engines.get(host).killContainers();
    }
}

package io.moorage.agent.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.api.AgentId;
import io.moorage.api.CheckInfo;
import io.moorage.api.CheckStatus;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.HealthCheck;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.testing.Await;
import io.moorage.testing.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthCheckerTest {
    private static final String AGENT_IP = "127.0.0.11";
    private static final String AGENT_HOSTNAME = "127.0.1.1";
    private static final Duration SOON = Duration.ofMillis(5);
    private static final Duration LATE = Duration.ofSeconds(30);

    @TempDir
    Path sandbox;

    private final LinkedBlockingQueue<HealthReport> reports = new LinkedBlockingQueue<>();
    private HealthChecker checker =
            new HealthChecker(AGENT_IP, AGENT_HOSTNAME, new SandboxCommands(HostUsers.agentAlone()), reports::add);

    @AfterEach
    void close() {
        checker.close();
    }

    @Test
    void shouldTellHealthyUnhealthyAndKillAsCommandSays() throws Exception {
        // given
        var task = task(command("test -e works"), LATE, 2);
        Files.createFile(sandbox.resolve("works"));

        // when
        checker.watch(task, "");
        var first = next();
        Files.delete(sandbox.resolve("works"));

        // then
        var id = task.containerId();
        assertThat(first).isEqualTo(new HealthReport.Healthy(id));
        assertThat(next()).isEqualTo(new HealthReport.Unhealthy(id, 1, false, "Command returned exit status 1"));
        assertThat(next()).isEqualTo(new HealthReport.Unhealthy(id, 2, true, "Command returned exit status 1"));
    }

    @Test
    void shouldEndWholeTreeOfCommandThatTakesTooLong() throws Exception {
        // given
        var mark = "8%08d".formatted(ProcessHandle.current().pid());
        var line = "sleep %1$s & setsid sleep %1$s & sleep %1$s".formatted(mark);

        // when
        checker.watch(task(command(line), Duration.ofMillis(300), 1), "");

        // then
        assertThat(next()).asString().contains("has not returned after 300 ms");
        Await.until("nothing of it runs", () -> Processes.withArgument(mark).isEmpty());
    }

    @Test
    void shouldRunCommandWithTaskEnvironmentAndNoOther() throws Exception {
        // given
        var task = task(command("env > seen; exit 1"), LATE, 1);

        // when
        checker.watch(task, "");
        next();

        // then
        assertThat(Files.readAllLines(sandbox.resolve("seen")))
                .contains("GIVEN=1")
                .noneMatch(line -> line.startsWith("JAVA_HOME="));
    }

    @Test
    void shouldTellWhatACheckFindsWhenItIsNew() throws Exception {
        // given
        var task = checked(command("exit $(cat code)"), LATE);
        Files.writeString(sandbox.resolve("code"), "3");

        // when
        checker.watch(task, "");
        var first = next();
        Files.writeString(sandbox.resolve("next"), "0");
        Files.move(sandbox.resolve("next"), sandbox.resolve("code"), StandardCopyOption.ATOMIC_MOVE);

        // then
        assertThat(first).isEqualTo(found(task, new CheckStatus.Command(Optional.of(3))));
        assertThat(next()).isEqualTo(found(task, new CheckStatus.Command(Optional.of(0))));
    }

    @Test
    void shouldProbeTheIpv6LoopbackAddressOnRequest() throws Exception {
        // given
        var loopback = InetAddress.getAllByName("::1")[0];
        assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "This host has no IPv6 loopback address.");
        try (var open = new ServerSocket(0, 50, loopback)) {
            var probe = new HealthCheck.Tcp(open.getLocalPort());
            var task = task(new HealthCheck(
                    probe, Duration.ZERO, LATE, LATE, Duration.ZERO, 1, true, false, false, Optional.empty()));

            // when
            checker.watch(task, "");

            // then
            assertThat(next()).isEqualTo(new HealthReport.Healthy(task.containerId()));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, status 500", "false, status 102"})
    void shouldIgnoreInformationalResponsesOnRequest(boolean ignore, String firstFailure) throws Exception {
        // given
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(60_000);
            var probe = new HealthCheck.Http("http", server.getLocalPort(), "/");
            checker.watch(
                    task(new HealthCheck(
                            probe,
                            Duration.ZERO,
                            SOON,
                            LATE,
                            Duration.ZERO,
                            0,
                            false,
                            ignore,
                            false,
                            Optional.empty())),
                    "");

            // when
            respond(server, 102);
            respond(server, 500);

            // then
            assertThat(next()).asString().contains(firstFailure);
        }
    }

    private static void respond(ServerSocket server, int status) throws IOException {
        try (var socket = server.accept()) {
            socket.getOutputStream()
                    .write("HTTP/1.1 %d X\r\n\r\n".formatted(status).getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        }
    }

    @Test
    void shouldTellWhatPortsAnswer() throws Exception {
        // given
        var open = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        var probe = new HealthCheck.Tcp(open.getLocalPort());
        var task = checked(probe, LATE);

        // when
        checker.watch(task, "");
        var first = next();
        open.close();

        // then
        assertThat(first).isEqualTo(found(task, new CheckStatus.Tcp(Optional.of(true))));
        assertThat(next()).isEqualTo(found(task, new CheckStatus.Tcp(Optional.of(false))));
    }

    @Test
    void shouldTellOfACommandThatTakesTooLongThatItFoundNothing() throws Exception {
        // given
        var task = checked(command("sleep 1000"), Duration.ofMillis(50));

        // when
        checker.watch(task, "");

        // then
        assertThat(next()).isEqualTo(found(task, new CheckStatus.Command(Optional.empty())));
    }

    @Test
    void shouldTellHealthAndCheckOfOneTask() throws Exception {
        // given
        var healthy = task(command("true"), LATE, 1);
        var info = new CheckInfo(command("exit 5"), Duration.ZERO, SOON, LATE);
        var both = with(healthy, Optional.of(info));

        // when
        checker.watch(both, "");

        // then
        assertThat(List.of(next(), next()))
                .containsExactlyInAnyOrder(
                        new HealthReport.Healthy(both.containerId()),
                        found(both, new CheckStatus.Command(Optional.of(5))));
    }

    private ContainerConfig checked(HealthCheck.Probe probe, Duration timeout) {
        var task = TaskInfo.process(
                new TaskId("task"), "task", new AgentId("agent"), Resources.NONE, CommandInfo.shell("true", Map.of()));
        return container(task.with(Optional.empty(), Optional.of(new CheckInfo(probe, Duration.ZERO, SOON, timeout))));
    }

    private ContainerConfig with(ContainerConfig container, Optional<CheckInfo> check) {
        return container(container.task().with(Optional.empty(), check));
    }

    private static HealthReport found(ContainerConfig task, CheckStatus status) {
        return new HealthReport.Found(task.containerId(), status);
    }

    @Test
    void shouldTellNothingOfForgottenContainer() throws Exception {
        // given
        var probing = new CountDownLatch(1);
        var forgotten = new CountDownLatch(1);
        checker.close();
        checker = new HealthChecker(
                AGENT_IP,
                AGENT_HOSTNAME,
                (container, command, timeout) -> {
                    probing.countDown();
                    await(forgotten);
                    return ProbeResult.exited(0);
                },
                reports::add);
        var task = task(command("true"), LATE, 1);

        // when
        checker.watch(task, "");
        await(probing);
        checker.forget(task.containerId());
        forgotten.countDown();
        var other = task(command("true"), LATE, 1);
        checker.watch(other, "");

        // then
        assertThat(next().containerId()).isEqualTo(other.containerId());
    }

    @Test
    void shouldProbeNoMoreAtOnceThanItsBound() throws Exception {
        // given
        var probing = new AtomicInteger();
        var go = new CountDownLatch(1);
        checker.close();
        checker = new HealthChecker(
                AGENT_IP,
                AGENT_HOSTNAME,
                (container, command, timeout) -> {
                    probing.incrementAndGet();
                    await(go);
                    return ProbeResult.exited(0);
                },
                reports::add);

        // when
        int tasks = HealthChecker.PROBES_MAX + 10;
        for (int i = 0; i < tasks; i++) {
            checker.watch(task(command("true"), LATE, 1), "");
        }
        Await.until("as many run as may", () -> probing.get() >= HealthChecker.PROBES_MAX);
        int atOnce = probing.get();
        go.countDown();

        // then
        assertThat(atOnce).isEqualTo(HealthChecker.PROBES_MAX);
        for (int i = 0; i < tasks; i++) {
            assertThat(next()).isInstanceOf(HealthReport.Healthy.class);
        }
    }

    /** Frameworks of ours name the port of the host, those of Mesos the one inside the container. */
    @Test
    void shouldAskAtTheContainersOwnAddressUnlessAPortOfTheHostLeadsThere() throws Exception {
        // given
        try (var inside = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.2"))) {
            int port = inside.getLocalPort();
            var probe = new HealthCheck.Tcp(port);

            // when
            checker.watch(task(probe, LATE, 1, Optional.of(bridged(port == 31000 ? 31001 : 31000, port))), "127.0.0.2");
            var own = next();
            checker.watch(task(probe, LATE, 1, Optional.of(bridged(port, 80))), "127.0.0.2");

            // then
            assertThat(own).isInstanceOf(HealthReport.Healthy.class);
            assertThat(next()).asString().contains("Connection to 127.0.0.11:%d failed".formatted(port));
        }
    }

    @ParameterizedTest
    @CsvSource({
        // The agent's address, loopback, and the address of the agent's host name.
        "host, 127.0.0.11, true",
        "host, 127.0.0.1, true",
        "host, 127.0.1.1, true",
        "host, 127.0.0.12, false",
        "bridge, 127.0.0.11, true",
        // The listener on loopback cannot be the container.
        "bridge, 127.0.0.1, false"
    })
    void shouldProbeTheAddressOnWhichThePortIsBoundOrPublished(String network, String bound, boolean passes)
            throws Exception {
        // given
        var server = HttpServer.create(new InetSocketAddress(bound, 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        int port = server.getAddress().getPort();
        var info = Optional.of(bridged(port, 80)).filter(unused -> network.equals("bridge"));
        try {
            for (var probe : List.of(new HealthCheck.Http("http", port, "/"), new HealthCheck.Tcp(port))) {
                var task = task(probe, LATE, 1, info);

                // when
                checker.watch(task, info.isPresent() ? "127.0.0.2" : "", 0, false, Optional.empty());

                // then
                if (passes) {
                    assertThat(next()).isEqualTo(new HealthReport.Healthy(task.containerId()));
                } else {
                    assertThat(next()).asString().contains("Unhealthy", AGENT_IP + ":" + port);
                }
                checker.forget(task.containerId());
            }
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, 403, Healthy", "0.0.0.0, 400, Healthy", "127.0.0.11, 403, status 403"})
    void shouldPassAServerThatRespondsOnlyToRequestsForLoopback(String bound, int rejection, String expected)
            throws Exception {
        // given
        var server = HttpServer.create(new InetSocketAddress(bound, 0), 0);
        server.createContext("/", exchange -> {
            boolean local = exchange.getRequestHeaders().getFirst("Host").startsWith("127.0.0.1:");
            exchange.sendResponseHeaders(local ? 200 : rejection, -1);
            exchange.close();
        });
        server.start();
        try {
            // when
            checker.watch(task(new HealthCheck.Http("http", server.getAddress().getPort(), "/"), LATE, 1), "");

            // then
            assertThat(next()).asString().contains(expected);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void shouldKeepTheResponseFromTheAgentsAddressWhateverListensOnLoopback() throws Exception {
        // given
        try (var task = new ServerSocket(0, 50, InetAddress.getByName(AGENT_IP));
                var other = new ServerSocket(task.getLocalPort(), 50, InetAddress.getLoopbackAddress())) {
            task.setSoTimeout(60_000);

            // when
            checker.watch(task(new HealthCheck.Http("http", other.getLocalPort(), "/"), LATE, 1), "");
            respond(task, 500);

            // then
            assertThat(next()).asString().contains(AGENT_IP, "status 500");
        }
    }

    @Test
    void shouldReportHealthOnlyOnceAllChecksPass() throws Exception {
        // given
        // A check that still runs after the test must not create a file in the directory that is being deleted.
        Files.createFile(sandbox.resolve("unchecked"));
        var first = task(command("test -e first || mv unchecked first"), LATE, 0);
        var second = task(command("test -e first || exit 1; test -e second || exit 2"), LATE, 0);
        var checks = List.of(
                first.task().healthChecks().getFirst(),
                second.task().healthChecks().getFirst());

        // when
        checker.watch(
                first.withTask(first.task().toBuilder().healthChecks(checks).build()), "");
        for (int failures = 0; failures < 3; ) {
            var failure = next();
            assertThat(failure).isInstanceOf(HealthReport.Unhealthy.class);
            failures += failure.toString().contains("status 2") ? 1 : 0;
        }
        var results = checker.results(first.containerId());
        assertThat(results.getFirst().lastFailure()).isEmpty();
        assertThat(results.getLast().alive()).isFalse();
        assertThat(results.getLast().consecutiveFailures()).isGreaterThanOrEqualTo(3);
        assertThat(results.getLast().lastFailureCause()).endsWith("status 2");
        Files.createFile(sandbox.resolve("second"));
        var report = next();
        while (report instanceof HealthReport.Unhealthy) {
            report = next();
        }

        // then
        assertThat(report).isEqualTo(new HealthReport.Healthy(first.containerId()));
    }

    @Test
    void shouldReportBodiesOfAnyFramingUntilTheAwaitedStatus() throws Exception {
        var random = new Random(1);
        var bodies = IntStream.range(0, 12)
                .mapToObj(i -> "é".repeat(i) + "x".repeat(random.nextInt(4000)))
                .toList();
        var requests = new AtomicInteger();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            int i = requests.getAndIncrement();
            var bytes = bodies.get(i % bodies.size()).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/plain");
            exchange.sendResponseHeaders(i < bodies.size() - 1 ? 503 : 200, i % 2 == 0 ? bytes.length : 0);
            try (var out = exchange.getResponseBody()) {
                int split = random.nextInt(bytes.length);
                out.write(bytes, 0, split);
                out.flush();
                out.write(bytes, split, bytes.length - split);
            }
        });
        server.start();
        try {
            var probe = new HealthCheck.Http("http", server.getAddress().getPort(), "/");
            var check = new CheckInfo(
                    probe, Duration.ZERO, SOON, LATE, List.of(200), false, Optional.empty(), Optional.empty());
            checker.watch(
                    container(TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                            .build()
                            .with(Optional.empty(), Optional.of(check))),
                    "");

            for (int i = 0; i < bodies.size(); i++) {
                var kept = bodies.get(i).substring(0, Math.min(bodies.get(i).length(), CheckStatus.Body.BYTES_MAX - i));
                assertThat(next())
                        .extracting("status.body")
                        .isEqualTo(Optional.of(new CheckStatus.Body("text/plain", kept)));
            }
            assertThat(next()).extracting("status").isEqualTo(new CheckStatus.Http(Optional.of(200)));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void shouldIgnoreAProbeThatOverlapsAFreeze() throws Exception {
        var task = task(
                command("test -e thawed && exit; touch begun; until test -e thawed; do sleep 0.01; done; exit 1"),
                LATE,
                1);
        checker.watch(task, "");
        Await.until("the probe runs", () -> Files.exists(sandbox.resolve("begun")));

        checker.suspend(task.containerId(), true);
        checker.suspend(task.containerId(), false);
        Files.createFile(sandbox.resolve("thawed"));

        assertThat(next()).isEqualTo(new HealthReport.Healthy(task.containerId()));
    }

    private static ContainerInfo bridged(int hostPort, int containerPort) {
        var mapping = new ContainerInfo.PortMapping(hostPort, containerPort, "tcp");
        return new ContainerInfo(
                "image", ContainerInfo.Network.BRIDGE, List.of(mapping), List.of(), List.of(), false, false);
    }

    private HealthReport next() throws InterruptedException {
        var report = reports.poll(60, TimeUnit.SECONDS);
        assertThat(report).as("a report within a minute").isNotNull();
        return report;
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static HealthCheck.Probe command(String line) {
        return new HealthCheck.Command(CommandInfo.shell(line, Map.of()));
    }

    private static final AtomicInteger CONTAINERS = new AtomicInteger();

    private ContainerConfig task(HealthCheck.Probe probe, Duration timeout, int failuresMax) throws IOException {
        return task(probe, timeout, failuresMax, Optional.empty());
    }

    private ContainerConfig task(
            HealthCheck.Probe probe, Duration timeout, int failuresMax, Optional<ContainerInfo> container) {
        var check = new HealthCheck(probe, Duration.ZERO, SOON, timeout, Duration.ZERO, failuresMax);
        return container(new TaskInfo(
                new TaskId("task"),
                "task",
                new AgentId("agent"),
                Resources.NONE,
                new CommandInfo(true, "true", List.of(), new TreeMap<>()),
                container,
                Optional.of(check),
                Optional.empty(),
                new TreeMap<>()));
    }

    private ContainerConfig task(HealthCheck check) {
        return container(TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .healthChecks(List.of(check))
                .build());
    }

    private ContainerConfig container(TaskInfo task) {
        var id = new ContainerId("checked-" + CONTAINERS.incrementAndGet());
        var environment = new TreeMap<>(Map.of("GIVEN", "1", "PATH", "/usr/bin:/bin"));
        return new ContainerConfig(
                id, new FrameworkId("framework"), task, sandbox.toString(), environment, "00".repeat(16));
    }
}

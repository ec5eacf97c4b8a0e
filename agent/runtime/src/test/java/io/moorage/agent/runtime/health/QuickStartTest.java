package io.moorage.agent.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class QuickStartTest {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final CheckInfo HTTP =
            new CheckInfo(new HealthCheck.Http("http", 80, "/"), Duration.ZERO, INTERVAL, INTERVAL);
    private static final Duration START_INTERVAL = Duration.ofMillis(10);
    private static final String CONTAINER_IP = "127.0.0.2";

    private final LinkedBlockingQueue<HealthReport> reports = new LinkedBlockingQueue<>();
    private final HealthChecker checker =
            new HealthChecker("127.0.0.1", "localhost", new SandboxCommands(HostUsers.agentAlone()), reports::add);

    @AfterEach
    void close() {
        checker.close();
    }

    @Test
    void shouldProbeOftenUntilTheFirstPassWithoutCountingMoreFailures() {
        var pace = new ProbePace(HTTP.withQuickStart(), false);
        int counted = 0;
        var at = pace.delay();
        assertThat(pace.pause(at)).isEqualTo(Duration.ofMillis(100));
        for (; at.toSeconds() < 60; at = at.plus(pace.pause(at))) {
            counted += pace.counts(false, at) ? 1 : 0;
        }
        assertThat(counted).isEqualTo(6);
        assertThat(pace.pause(at)).isEqualTo(Duration.ofSeconds(1));

        assertThat(pace.counts(true, at)).isTrue();
        assertThat(pace.counts(false, at)).isTrue();
        assertThat(pace.pause(at)).isEqualTo(INTERVAL);
    }

    @Test
    void shouldKeepTheStartIntervalForHalfAMinuteWithoutCountingMoreFailures() {
        var pace = new ProbePace(HTTP.withStartInterval(START_INTERVAL), false);
        int counted = 0;
        for (var at = pace.delay(); at.toSeconds() < 30; at = at.plus(START_INTERVAL)) {
            assertThat(pace.pause(at, 1)).isEqualTo(START_INTERVAL);
            counted += pace.counts(false, at) ? 1 : 0;
        }
        assertThat(counted).isEqualTo(3);
        assertThat(pace.pause(Duration.ofMinutes(5), 1)).isEqualTo(Duration.ofMillis(100));
        assertThat(pace.pause(Duration.ofDays(1), 1)).isEqualTo(Duration.ofSeconds(1));

        assertThat(pace.counts(true, Duration.ofSeconds(30))).isTrue();
        assertThat(pace.urgent()).isFalse();
        assertThat(pace.pause(Duration.ofSeconds(30), 1)).isEqualTo(INTERVAL);
    }

    @Test
    void shouldLimitWhatStartIntervalsCostTheAgent() {
        var pace = new ProbePace(HTTP.withStartInterval(Duration.ofMillis(-1)), false);
        var command = new HealthCheck.Command(CommandInfo.shell("true", Map.of()));
        var commands = new CheckInfo(command, Duration.ZERO, INTERVAL, INTERVAL).withStartInterval(START_INTERVAL);

        assertThat(pace.pause(Duration.ZERO, 1)).isEqualTo(Duration.ofMillis(5));
        assertThat(pace.pause(Duration.ZERO, 20)).isEqualTo(Duration.ofMillis(40));
        assertThat(pace.pause(Duration.ZERO, 1000)).isEqualTo(Duration.ofMillis(100));
        assertThat(new ProbePace(commands, false).pause(Duration.ZERO, 1)).isEqualTo(Duration.ofMillis(500));
    }

    /** A quick start alone sends fewer than 200 probes in the two minutes that a test may take. */
    @Test
    void shouldRepeatAnHttpProbeAtTheStartIntervalWhileAModelLoads() throws Exception {
        var requests = new AtomicInteger();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(requests.incrementAndGet() < 200 ? 503 : 200, -1);
            exchange.close();
        });
        server.start();
        try {
            var probe = new HealthCheck.Http("http", server.getAddress().getPort(), "/");
            var check = new HealthCheck(probe, Duration.ZERO, INTERVAL, INTERVAL, Duration.ofHours(1), 1);
            var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                    .healthChecks(List.of(check.withStartInterval(START_INTERVAL)));
            checker.watch(config(task.build()), "");

            var report = next();
            while (report instanceof HealthReport.Unhealthy slow) {
                assertThat(slow.consecutiveFailures()).isZero();
                report = next();
            }
            assertThat(report).isInstanceOf(HealthReport.Healthy.class);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void shouldCountNoFailureBeforeTheDelayAndRunCommandsLessOften() {
        var command = new HealthCheck.Command(CommandInfo.shell("true", Map.of()));
        var pace = new ProbePace(new CheckInfo(command, INTERVAL, INTERVAL, INTERVAL).withQuickStart(), false);

        assertThat(pace.delay()).isZero();
        assertThat(pace.pause(Duration.ZERO)).isEqualTo(Duration.ofMillis(500));
        assertThat(pace.counts(false, INTERVAL.minusMillis(1))).isFalse();
        assertThat(pace.counts(false, INTERVAL)).isTrue();
    }

    @Test
    void shouldReportAFailureAfterAPassOnlyAtTheThreshold() {
        var tally = new CheckTally(HTTP.withFailureThreshold(3, List.of(200, 401)), Optional.empty());

        assertThat(reported(tally, 503, 200, 503, 503, 200, 503, 204, 500, 502, 401))
                .containsExactly(503, 200, 500, 502, 401);
    }

    @Test
    void shouldKeepTheThresholdAcrossARestartOfTheAgent() {
        var tally = new CheckTally(
                HTTP.withFailureThreshold(2, List.of()), Optional.of(new CheckStatus.Http(Optional.of(204))));

        assertThat(reported(tally, 503, 500)).containsExactly(500);
    }

    @Test
    void shouldPassLongBeforeTheIntervalOnceTheContainerListensBehindAProxy() throws Exception {
        int port = freePort();
        try (var proxy = closingProxy()) {
            checker.watch(bridged(proxy.getLocalPort(), port), CONTAINER_IP);
            assertThat(next())
                    .extracting("sentence")
                    .isEqualTo("Nothing listens on port %d of the container".formatted(port));

            try (var server = new ServerSocket(port, 50, InetAddress.getByName(CONTAINER_IP))) {
                assertThat(next()).as("%s", server).isInstanceOf(HealthReport.Healthy.class);
            }
        }
    }

    @Test
    void shouldReportWhyASlowStartFailsWithoutCountingIt() throws Exception {
        int port = freePort();
        try (var proxy = closingProxy()) {
            checker.watch(
                    bridged(proxy.getLocalPort(), port, Duration.ofSeconds(1), Duration.ofHours(1)), CONTAINER_IP);

            assertThat(next())
                    .isEqualTo(new HealthReport.Unhealthy(
                            new ContainerId("c"),
                            0,
                            false,
                            "Nothing listens on port %d of the container".formatted(port)));
        }
    }

    @Test
    void shouldPassThroughThePublishedPortIfTheContainersAddressIsUnreachable() throws Exception {
        try (var proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            checker.watch(bridged(proxy.getLocalPort(), freePort()), CONTAINER_IP);

            assertThat(next()).isInstanceOf(HealthReport.Healthy.class);
        }
    }

    @Test
    void shouldExplainAServerThatListensOnlyOnLoopback() throws Exception {
        try (var proxy = closingProxy();
                var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            checker.watch(
                    bridged(proxy.getLocalPort(), server.getLocalPort()),
                    CONTAINER_IP,
                    ProcessHandle.current().pid(),
                    false,
                    Optional.empty());

            assertThat(next()).asString().contains("Listen on 0.0.0.0");
        }
    }

    private static List<Integer> reported(CheckTally tally, Integer... statuses) {
        return Stream.of(statuses)
                .filter(status -> tally.observe(new CheckStatus.Http(Optional.of(status))))
                .toList();
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getByName(CONTAINER_IP))) {
            return socket.getLocalPort();
        }
    }

    /** Accepts and closes connections, as Docker's proxy does while the container refuses them. */
    private static ServerSocket closingProxy() throws IOException {
        var proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    proxy.accept().close();
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
        return proxy;
    }

    private static ContainerConfig bridged(int hostPort, int containerPort) {
        return bridged(hostPort, containerPort, Duration.ofHours(1), Duration.ZERO);
    }

    private static ContainerConfig bridged(int hostPort, int containerPort, Duration interval, Duration gracePeriod) {
        var mapping = new ContainerInfo.PortMapping(hostPort, containerPort, "tcp");
        var check = new HealthCheck(new HealthCheck.Tcp(hostPort), Duration.ZERO, interval, INTERVAL, gracePeriod, 2);
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .container(Optional.of(new ContainerInfo(
                        "image", ContainerInfo.Network.BRIDGE, List.of(mapping), List.of(), List.of(), false, false)))
                .healthChecks(List.of(check.withQuickStart()))
                .build();
        return config(task);
    }

    private static ContainerConfig config(TaskInfo task) {
        return new ContainerConfig(
                new ContainerId("c"), new FrameworkId("f"), task, "/sandbox", new TreeMap<>(), "00".repeat(16));
    }

    private HealthReport next() throws InterruptedException {
        return Objects.requireNonNull(reports.poll(60, TimeUnit.SECONDS), "No report within a minute.");
    }
}

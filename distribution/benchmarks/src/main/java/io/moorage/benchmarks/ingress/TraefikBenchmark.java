package io.moorage.benchmarks.ingress;

import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.Value;
import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.LinkedAgent;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.server.process.Background;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives one app a new host name, and measures the time from that request until Traefik knows the name. The other apps
 * have one simulated instance each, which gets no traffic.
 */
public record TraefikBenchmark(BenchMaster master, int routes, boolean https) implements LinkedAgent.Watcher {
    private static final Duration WAIT_MAX = Duration.ofMinutes(10);
    private static final Duration REST = Duration.ofSeconds(2);

    public void measure(String program, int rounds, Report report) throws Exception {
        var resources = Resources.of(routes, 64 * routes, 1).with(Resources.PORTS, Value.Ranges.of(40_000, 60_000));
        var client = master.endpoint().newClient();
        var agent = LinkedAgent.connect(client, master.endpoint(), "agent-backends", resources, this);
        try {
            createApps();
            int port = BenchMaster.freePort();
            var arguments = new ArrayList<>(List.of("ingress", "--traefik", program));
            arguments.addAll(List.of("--master", master.endpoint().url(), "--http", "127.0.0.1:" + port));
            arguments.addAll(List.of("--https", "127.0.0.1:" + BenchMaster.freePort()));
            var flags = System.getProperty("moorage.proxy.flags", "").lines().toList();
            var log = master.folder().resolve("ingress.log");
            var ingress = Background.start(master.invocation(), flags, arguments, log);
            try {
                var figures = new Figures();
                // The first round waits for the start.
                for (int round = 0; round <= rounds; round++) {
                    long began = System.nanoTime();
                    put("probe", "probe" + round, 0);
                    while (!knows(port, "probe" + round)) {
                        if (!ingress.isAlive() || System.nanoTime() - began > WAIT_MAX.toNanos()) {
                            throw new IOException("Traefik did not get the route: " + Background.tail(log, 0));
                        }
                        Thread.sleep(20);
                    }
                    if (round > 0) {
                        figures.add(System.nanoTime() - began);
                    }
                    Thread.sleep(REST);
                }
                report.latency("change", "change until Traefik serves it", figures);
            } finally {
                ingress.destroy();
                ingress.waitFor();
            }
        } finally {
            agent.close();
            client.shutdownNow();
        }
    }

    private void createApps() throws IOException, InterruptedException {
        IntStream.range(0, routes).parallel().forEach(i -> put("app" + i, "app" + i, 1));
        long began = System.nanoTime();
        while (!master.client().get("/v2/deployments").json().isEmpty()) {
            if (System.nanoTime() - began > WAIT_MAX.toNanos()) {
                throw new IOException("The apps did not start in time.");
            }
            Thread.sleep(REST);
        }
    }

    private void put(String id, String host, int instances) {
        var app = Apps.withPort(Apps.service(id, "serve", 0.1, 32))
                .put("instances", instances)
                .put("routes", host + ".test");
        app.putObject("proxy").put("acme", https);
        new Apps(master.client()).create(app);
    }

    /** A route without instances has status 503, and an unknown host name 404. */
    private static boolean knows(int port, String host) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) WAIT_MAX.toMillis());
            var request = "GET / HTTP/1.0\r\nHost: %s.test\r\n\r\n".formatted(host);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .startsWith("HTTP/1.0 503");
        } catch (IOException notListening) {
            return false;
        }
    }

    @Override
    public void launched(TaskId taskId, Instant at) {}

    @Override
    public void over(TaskId taskId) {}

    @Override
    public boolean goOn() {
        return true;
    }
}

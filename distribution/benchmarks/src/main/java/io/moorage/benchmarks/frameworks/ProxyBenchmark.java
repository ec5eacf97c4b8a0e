package io.moorage.benchmarks.frameworks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.HttpConnection;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.report.Report;
import io.moorage.server.process.Background;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Alternates requests to one server: directly, and through a {@code moor proxy} process in both of its modes. */
final class ProxyBenchmark implements AutoCloseable {
    static final String AGENT = "agent-proxied";

    private static final int ROUNDS_MAX = 10_000;
    private static final int WARM_UP_FACTOR = 3;
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(20);

    private final Vertx vertx = Vertx.vertx();
    private final HttpServer server = vertx.createHttpServer()
            .requestHandler(request -> request.response().end("ok"))
            .listen(0, "127.0.0.1")
            .await();
    private final BenchMaster master;
    private final Report report;
    private final int servicePort;

    ProxyBenchmark(BenchMaster master, Report report) throws IOException {
        this.master = master;
        this.report = report;
        servicePort = BenchMaster.freePort();
    }

    /** Returns the resources of a simulated agent whose only port is the server's. */
    Resources resources() {
        return Resources.of(1, 64, 1).with(Resources.PORTS, Value.Ranges.of(server.actualPort(), server.actualPort()));
    }

    /** Places an app on that agent and publishes it. */
    ObjectNode app(ObjectNode app) {
        app.putArray("constraints").addArray().add("hostname").add("CLUSTER").add(AGENT);
        app.putArray("ports").add(servicePort);
        app.putObject("labels").put("HAPROXY_0_VHOST", "127.0.0.1").put("HAPROXY_0_MODE", "tcp");
        return app;
    }

    void measure(int rounds) throws IOException {
        int httpPort = BenchMaster.freePort();
        var log = Files.createTempFile("moor-bench-proxy-", ".log");
        var proxy = Background.start(
                master.invocation(),
                List.of("-XX:+UseSerialGC", "-Xms32m"),
                List.of(
                        "proxy",
                        "--master",
                        master.endpoint().url(),
                        "--http",
                        "127.0.0.1:" + httpPort,
                        "--service-ports",
                        servicePort + "-" + servicePort),
                log);
        try {
            long end = System.nanoTime() + START_MAX.toNanos();
            while (!Files.readString(log).contains("Proxy listening")) {
                if (!proxy.isAlive() || System.nanoTime() > end) {
                    throw new IOException("The proxy did not start: " + Background.tail(log, 0));
                }
                LockSupport.parkNanos(LOOK_INTERVAL.toNanos());
            }
            compare(httpPort, Math.min(rounds, ROUNDS_MAX));
            report.single(
                    "proxyResidentMib", "proxy resident memory", new ProcessFigures(proxy.pid()).residentMib(), "MiB");
        } finally {
            proxy.destroyForcibly();
            Files.delete(log);
        }
    }

    private void compare(int httpPort, int rounds) throws IOException {
        var direct = new Figures();
        var http = new Figures();
        var tcp = new Figures();
        try (var toServer = new HttpConnection(server.actualPort());
                var byHost = new HttpConnection(httpPort);
                var byPort = new HttpConnection(servicePort)) {
            for (int round = -WARM_UP_FACTOR * rounds; round < rounds; round++) {
                long baseline = time(toServer);
                long throughHttp = time(byHost);
                long throughTcp = time(byPort);
                if (round >= 0) {
                    direct.add(baseline);
                    http.add(throughHttp - baseline);
                    tcp.add(throughTcp - baseline);
                }
            }
        }
        report.latency("direct", "request without the proxy", direct);
        report.latency("proxyHttpAdded", "added by the proxy, HTTP", http);
        report.latency("proxyTcpAdded", "added by the proxy, TCP", tcp);
    }

    private static long time(HttpConnection connection) throws IOException {
        long from = System.nanoTime();
        int status = connection.get("/").status();
        if (status != 200) {
            throw new IOException("A request failed with status %d.".formatted(status));
        }
        return System.nanoTime() - from;
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}

package io.moorage.benchmarks.ingress;

import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.Value;
import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.LinkedAgent;
import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.Json;
import io.moorage.server.process.Background;
import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;

/** Alternates the same load between {@code moor proxy} and HAProxy, in front of the same nginx, and reports medians. */
public final class IngressBenchmark implements LinkedAgent.Watcher, AutoCloseable {
    /** The launcher's JVM flags for {@code moor proxy}, one per line. */
    private static final String PROXY_FLAGS = "moorage.proxy.flags";

    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(50);
    private static final int WARM_UP_ROUNDS = 6;

    private final BenchMaster master;
    private final Report report;
    private final IngressServers servers;
    private final List<Process> processes = new ArrayList<>();

    private record Mode(String field, String title, boolean tls, Load load) {}

    private interface Load {
        Wrk.Result run(String url) throws IOException, InterruptedException;
    }

    private record Proxy(String name, Process process, int httpPort, int httpsPort) {}

    private record Run(Wrk.Result result, double cpuMicros) {}

    public IngressBenchmark(BenchMaster master, Report report) {
        this.master = master;
        this.report = report;
        servers = new IngressServers(master.folder());
    }

    public void measure(Wrk wrk, int rounds) throws Exception {
        var h2load = new H2load(wrk.connections(), wrk.seconds(), servers.log("h2load"));
        var modes = List.of(
                new Mode("Http", "HTTP", false, url -> wrk.run(url, true)),
                new Mode("Https", "HTTPS", true, url -> wrk.run(url, true)),
                new Mode("HttpsReconnect", "HTTPS, one request per connection", true, url -> wrk.run(url, false)),
                new Mode("Http2", "HTTP/2 with TLS", true, h2load::run));
        report.put("h2load", H2load.version());
        int backendPort = BenchMaster.freePort();
        var certificate = IngressServers.certificate();
        awaitPort("nginx", started(servers.nginx(backendPort)), backendPort);
        var resources = Resources.of(1, 64, 1).with(Resources.PORTS, Value.Ranges.of(backendPort, backendPort));
        var client = master.endpoint().newClient();
        var agent = LinkedAgent.connect(client, master.endpoint(), "agent-backend", resources, this);
        try {
            deploy(certificate);
            var own = startProxy();
            var peer = startHaproxy(backendPort, certificate);
            for (var mode : modes) {
                compare(mode, own, peer, rounds);
            }
            report.single(
                    "proxyResidentMib",
                    "proxy resident memory",
                    new ProcessFigures(own.process().pid()).residentMib(),
                    "MiB");
        } finally {
            agent.close();
            client.shutdownNow();
        }
    }

    private void deploy(String certificate) throws Exception {
        var remedy = "Rerun with --data and check the master's log.";
        master.client()
                .put("/moorage/v1/secrets/tls", Json.object().put("value", certificate))
                .orFail("Cannot set the secret.", remedy);
        var app = Apps.withPort(Apps.service("backend", "serve", 1, 64)).put("routes", IngressServers.HOST);
        // wrk would count a redirect as a response.
        app.putObject("proxy").put("certificate", "tls").put("redirect", false);
        new Apps(master.client()).create(app);
        await(
                "The app",
                () -> !master.client()
                        .get("/v2/discovery/apps/backend")
                        .json()
                        .at("/ports/0/backends")
                        .isEmpty());
    }

    private Proxy startProxy() throws Exception {
        int http = BenchMaster.freePort();
        int https = BenchMaster.freePort();
        var arguments = "proxy --service-ports none --master %s --http 127.0.0.1:%d --https 127.0.0.1:%d"
                .formatted(master.endpoint().url(), http, https);
        var flags = System.getProperty(PROXY_FLAGS, "").lines().toList();
        report.put("proxyFlags", String.join(" ", flags));
        report.put("proxyTls", OpenSsl.isAvailable() ? OpenSsl.versionString() : "JDK"); // It has this class path.
        var process = started(
                Background.start(master.invocation(), flags, List.of(arguments.split(" ", -1)), servers.log("proxy")));
        awaitPort("proxy", process, http);
        return new Proxy("proxy", process, http, https);
    }

    private Proxy startHaproxy(int backendPort, String certificate) throws Exception {
        int http = BenchMaster.freePort();
        int https = BenchMaster.freePort();
        var process = started(servers.haproxy(http, https, backendPort, certificate));
        awaitPort("haproxy", process, http);
        return new Proxy("haproxy", process, http, https);
    }

    private void compare(Mode mode, Proxy own, Proxy peer, int rounds) throws Exception {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            run(mode, own);
        }
        run(mode, peer);
        var ownRuns = new ArrayList<Run>();
        var peerRuns = new ArrayList<Run>();
        for (int round = 1; round <= rounds; round++) {
            ownRuns.add(run(mode, own));
            peerRuns.add(run(mode, peer));
            report.progress(mode.title(), round, rounds);
        }
        double ratio = summarize(mode, own, ownRuns) / summarize(mode, peer, peerRuns);
        report.single("rateRatio" + mode.field(), mode.title() + ": rate of proxy / haproxy", ratio, "");
    }

    private static Run run(Mode mode, Proxy proxy) throws IOException, InterruptedException {
        var figures = new ProcessFigures(proxy.process().pid());
        var url = "%s://%s:%d/"
                .formatted(
                        mode.tls() ? "https" : "http",
                        IngressServers.HOST,
                        mode.tls() ? proxy.httpsPort() : proxy.httpPort());
        double before = figures.cpuSeconds();
        var result = mode.load().run(url);
        return new Run(result, (figures.cpuSeconds() - before) * 1e6 / Math.max(1, result.requests()));
    }

    /** Returns the median rate. */
    private double summarize(Mode mode, Proxy proxy, List<Run> runs) {
        var field = proxy.name() + mode.field();
        var title = "%s: %s ".formatted(mode.title(), proxy.name());
        double rate = median(runs, run -> run.result().perSecond());
        if (rate == 0) {
            throw new IllegalStateException(title + "completed no request. Use longer runs or fewer connections.");
        }
        report.single(field + "PerSecond", title + "rate", rate, "requests/s");
        report.single(
                field + "P99Millis",
                title + "p99",
                median(runs, run -> run.result().p99Millis()),
                "ms");
        report.single(field + "CpuMicros", title + "CPU per request", median(runs, Run::cpuMicros), "us");
        return rate;
    }

    private static double median(List<Run> runs, ToDoubleFunction<Run> figure) {
        var sorted = runs.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private Process started(Process process) {
        processes.add(process);
        return process;
    }

    private void awaitPort(String name, Process process, int port) throws Exception {
        await(name, () -> {
            if (!process.isAlive()) {
                throw new IOException("%s has exited: %s".formatted(name, Files.readString(servers.log(name))));
            }
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    private static void await(String subject, Callable<Boolean> ready) throws Exception {
        long end = System.nanoTime() + START_MAX.toNanos();
        while (!ready.call()) {
            if (System.nanoTime() > end) {
                throw new IOException(subject + " did not start in time.");
            }
            Thread.sleep(LOOK_INTERVAL);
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

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}

package io.moorage.benchmarks.serve;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Wakes and scales the same model in Moorage and then in Ray Serve. Only one system runs at a time. */
public final class ServeBenchmark {
    private static final int WAKES_PER_ROUND = 2;
    private static final int PROXY_PAIRS_PER_ROUND = 3;
    private static final Duration CONNECT_INTERVAL = Duration.ofMillis(1);

    /** The names are those of the command line. */
    public enum Case {
        wake,
        step,
        defaults,
        proxy;

        /** Ray's defaults mostly wait, so they are measured only on request. */
        public static Set<Case> usual() {
            return Set.of(wake, step, proxy);
        }
    }

    /** Supplies a service that returns to one instance. */
    private interface Deployer {
        Deployment deploy() throws IOException;
    }

    private final BenchCluster cluster;
    private final ServeFiles files;
    private final int rounds;
    private final Report report;

    public ServeBenchmark(BenchCluster cluster, ServeDownloads downloads, int rounds, Report report)
            throws IOException {
        this.cluster = cluster;
        this.rounds = rounds;
        this.report = report;
        files = ServeFiles.write(cluster.folder(), downloads);
    }

    public void measure(Set<Case> cases, Optional<Path> against) throws IOException, InterruptedException {
        report.put("ray", ServeDownloads.RAY_VERSION);
        try (var client = new ModelClient(files.certificate())) {
            if (!cases.equals(Set.of(Case.defaults))) {
                measureMoorage(cases, against, client);
            }
            if (cases.contains(Case.wake) || cases.contains(Case.step)) {
                measureTunedRay(cases, client);
            }
            if (cases.contains(Case.defaults)) {
                try (var ray = new RayServe(files, false)) {
                    steps(
                            "rayDefaultsStep",
                            "Ray Serve's defaults",
                            () -> ray.deploy(1, LoadStep.INSTANCES, ""),
                            1,
                            client);
                }
            }
        }
    }

    private void measureMoorage(Set<Case> cases, Optional<Path> against, ModelClient client)
            throws IOException, InterruptedException {
        try (var moorage = new MoorageServe(cluster, files, client)) {
            moorage.start();
            var model = files.modelServer(MoorageServe.WEIGHTS);
            moorage.submitScaled("trivial", files.trivialServer(), 0, 1);
            moorage.submitScaled("model", model, 0, 1);
            moorage.submitScaled("step", model, 1, LoadStep.INSTANCES);
            var trivial = moorage.await("trivial");
            var sleeping = moorage.await("model");
            var step = moorage.await("step");
            if (cases.contains(Case.wake)) {
                sleeping.awaitInstances(0);
                wakes("trivial", "trivial server", trivial, files.trivialServer(), client);
                wakes(
                        "model",
                        "model",
                        sleeping,
                        files.modelServer(files.downloads().weights()),
                        client);
            }
            if (cases.contains(Case.step)) {
                steps("step", "Moorage", () -> step, rounds, client);
            }
            if (cases.contains(Case.proxy)) {
                step.awaitInstances(1);
                new ProxyCost(moorage, files, report).measure(against, rounds * PROXY_PAIRS_PER_ROUND);
            }
        }
    }

    private void measureTunedRay(Set<Case> cases, ModelClient client) throws IOException, InterruptedException {
        report.put("rayTuned", RayServe.TUNED);
        try (var ray = new RayServe(files, true)) {
            if (cases.contains(Case.wake)) {
                var deployment = ray.deploy(0, 1, RayServe.TUNED);
                client.request(deployment.url(), Duration.ZERO);
                var woken = new Figures();
                for (int round = 1; round <= rounds; round++) {
                    deployment.awaitInstances(0);
                    woken.add(deployment.wake(client));
                    report.progress("wakes, Ray Serve", round, rounds);
                }
                report.latency("rayWake", "model: first response from zero, Ray Serve", woken);
            }
            if (cases.contains(Case.step)) {
                steps(
                        "rayStep",
                        "Ray Serve, tuned",
                        () -> ray.deploy(1, LoadStep.INSTANCES, RayServe.TUNED),
                        rounds,
                        client);
            }
        }
    }

    /** Alternates between waking the service and starting its command directly. */
    private void wakes(String field, String title, Deployment deployment, String command, ModelClient client)
            throws IOException, InterruptedException {
        var direct = new Figures();
        var woken = new Figures();
        var added = new Figures();
        for (int round = 1; round <= rounds * WAKES_PER_ROUND; round++) {
            deployment.awaitInstances(0);
            long start = startDirectly(command, client);
            long wake = deployment.wake(client);
            direct.add(start);
            woken.add(wake);
            added.add(wake - start);
            report.progress("wakes, " + title, round, rounds * WAKES_PER_ROUND);
        }
        report.latency(field + "Start", title + ": first response of the program alone", direct);
        report.latency(field + "Wake", title + ": first response from zero, Moorage", woken);
        report.latency(field + "Added", title + ": added by waking", added);
    }

    /** Returns the nanoseconds from starting the command until its first response. */
    private long startDirectly(String command, ModelClient client) throws IOException, InterruptedException {
        int port = BenchMaster.freePort();
        var builder = new ProcessBuilder("sh", "-c", command)
                .redirectErrorStream(true)
                .redirectOutput(files.directory().resolve("server.log").toFile());
        builder.environment().put("PORT", Integer.toString(port));
        long start = System.nanoTime();
        var process = builder.start();
        try {
            while (!accepts(port)) {
                if (!process.isAlive() || System.nanoTime() - start > Polling.WAIT_MAX.toNanos()) {
                    throw new IOException("The model's server did not start. Use --data DIR to keep the logs.");
                }
                Thread.sleep(CONNECT_INTERVAL);
            }
            client.request("http://127.0.0.1:" + port, Duration.ZERO);
            return System.nanoTime() - start;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static boolean accepts(int port) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (ConnectException notYet) {
            return false;
        }
    }

    private void steps(String field, String system, Deployer deployer, int count, ModelClient client)
            throws IOException, InterruptedException {
        var times = new Figures();
        int before = 0;
        for (int round = 1; round <= count; round++) {
            var step = LoadStep.time(client, deployer.deploy());
            times.add(step.nanos());
            before = Math.max(before, step.instancesBefore());
            report.progress("steps, " + system, round, count);
        }
        report.latency(field, "from 1 to %d instances, %s".formatted(LoadStep.INSTANCES, system), times);
        report.single(field + "InstancesBefore", "most instances before a step, " + system, before, "");
    }
}

package io.moorage.benchmarks.images;

import static io.moorage.benchmarks.peer.PrivateDocker.ADDRESS;

import io.moorage.benchmarks.peer.PrivateDocker;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Times a one-line change of a Dockerfile project until the new version responds, in Moorage and with Docker alone. It runs its own
 * Docker engine, and needs its own network and mount namespaces.
 */
public final class RebuildBenchmark {
    private static final int AGENT_PORT = 31_000;
    private static final int DOCKER_PORT = 32_000;
    private static final int PORTS = 4;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration RESPONSE_MAX = Duration.ofMinutes(3);

    private static final String START = """
            for project in moorage peer; do cp "$(command -v busybox)" $project; done
            "$MOOR" cluster init
            "$MOOR" up --detach --ip $ADDRESS --cluster-secret .moor/cluster.secret --resources 'cpus:4;mem:8192;ports:[31000-31003]' $POLICY
            "$MOOR" token create operator --admin --save
            "$MOOR" token create developer $ACCESS 2>/dev/null >token""";

    @SuppressWarnings("InlineFormatString") // It is a file of its own.
    private static final String DOCKERFILE = """
            FROM scratch
            COPY busybox /bin/
            RUN ["/bin/busybox", "--install", "-s", "/bin"]
            RUN head -c 100000000 /dev/urandom >/dependencies # %s
            COPY index.html /www/
            CMD ["httpd", "-f", "-p", "8080", "-h", "/www"]
            """;

    private static final String DEFINITION = """
            moorage: 1
            kind: service
            id: web
            build: moorage
            port: 8080
            publish: auto
            stopTimeout: 1s
            """;

    private final PrivateDocker engine;
    private final Report report;

    /** With {@code team}, a confined token runs the project, so that Buildah builds it. */
    public RebuildBenchmark(String launcher, Path home, boolean team, Report report) {
        engine = new PrivateDocker(
                launcher,
                home,
                Map.of(
                        "POLICY",
                        team ? "--launch-policy policy.json" : "--protect-services=false",
                        "ACCESS",
                        team ? "--role team" : "--admin"));
        this.report = report;
    }

    public void measure(int rounds) throws IOException, InterruptedException {
        writeFiles();
        try {
            engine.start();
            engine.shell(START);
            report.single("firstMillis", "first build and response, Moorage", withMoorage(0) / 1e6, "ms");
            report.single("firstDockerMillis", "first build and response, Docker", withDocker(0) / 1e6, "ms");
            var moorage = new Figures();
            var docker = new Figures();
            for (int round = 1; round <= rounds; round++) {
                moorage.add(withMoorage(round));
                docker.add(withDocker(round));
                report.progress("rounds", round, rounds);
            }
            report.latency("changed", "one changed line, Moorage", moorage);
            report.latency("changedDocker", "one changed line, Docker", docker);
        } finally {
            engine.stop();
        }
    }

    private long withMoorage(int round) throws IOException, InterruptedException {
        return time("moorage", round, AGENT_PORT, "MOOR_TOKEN=$(cat token) \"$MOOR\" run web.yaml");
    }

    private long withDocker(int round) throws IOException, InterruptedException {
        long nanos = time(
                "peer",
                round,
                DOCKER_PORT,
                "docker build -t peer peer && docker run -d --name peer -p $ADDRESS:%d:8080 peer"
                        .formatted(DOCKER_PORT));
        engine.shell("docker rm -f peer");
        return nanos;
    }

    /** Returns the nanoseconds from the start of the command until the changed page is served on one of the ports. */
    private long time(String project, int round, int firstPort, String command)
            throws IOException, InterruptedException {
        var page = project + " " + round;
        Files.writeString(engine.home().resolve(project).resolve("index.html"), page);
        var running = new FutureTask<>(() -> engine.shell(command));
        long start = System.nanoTime();
        Thread.ofVirtual().start(running);
        try {
            while (IntStream.range(firstPort, firstPort + PORTS).noneMatch(port -> serves(port, page))) {
                if (running.isDone()) {
                    running.get();
                }
                if (System.nanoTime() - start > RESPONSE_MAX.toNanos()) {
                    throw new IOException("'%s' did not serve the new page in time.".formatted(command));
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
            long nanos = System.nanoTime() - start;
            running.get();
            return nanos;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failed) {
                throw failed;
            }
            throw new IOException(e.getCause());
        }
    }

    private static boolean serves(int port, String page) {
        try {
            var url = URI.create("http://%s:%d/".formatted(ADDRESS, port)).toURL();
            var connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(10);
            connection.setReadTimeout(100);
            try (var in = connection.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8).equals(page);
            }
        } catch (IOException notYet) {
            return false;
        }
    }

    /** The two projects differ, so that neither side finds the other's layers in the engine that they share. */
    private void writeFiles() throws IOException {
        var home = engine.home();
        Files.writeString(home.resolve("web.yaml"), DEFINITION);
        Files.writeString(home.resolve("policy.json"), """
                {"default": {}, "image_users": ["*"], "protect_services": {"ingress_addresses": ["%s"]}}""".formatted(ADDRESS));
        for (var name : List.of("moorage", "peer")) {
            Files.writeString(
                    Files.createDirectory(home.resolve(name)).resolve("Dockerfile"), DOCKERFILE.formatted(name));
        }
    }
}

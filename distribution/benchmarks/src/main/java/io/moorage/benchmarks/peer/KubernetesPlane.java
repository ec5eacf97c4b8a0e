package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.Cleanup;
import io.moorage.benchmarks.cluster.Endpoint;
import io.moorage.benchmarks.report.ProcessFigures;
import io.moorage.benchmarks.scale.ControlPlane;
import io.moorage.benchmarks.scale.Shape;
import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** Kubernetes' control plane without rate limits. Its nodes are only objects, and a pod counts when it is bound. */
final class KubernetesPlane implements ControlPlane {

    private static final int API_PORT = 6443;
    private static final int CONTROLLER_PORT = 10_257;
    private static final int SCHEDULER_PORT = 10_259;
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final String SERVING = "--bind-address=127.0.0.1 --tls-cert-file=cert --tls-private-key-file=key ";

    @SuppressWarnings("InlineFormatString") // It is a document of its own.
    private static final String CLIENT = """
            apiVersion: v1
            kind: Config
            current-context: bench
            contexts: [{name: bench, context: {cluster: bench, user: bench}}]
            clusters: [{name: bench, cluster: {server: "https://127.0.0.1:%d", certificate-authority: cert}}]
            users: [{name: bench, user: {token: "%s"}}]
            """;

    private static final String SCHEDULER = """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            leaderElection: {leaderElect: false}
            clientConnection: {kubeconfig: client.yaml, qps: 10000, burst: 10000}
            """;

    @SuppressWarnings("InlineFormatString") // It is a document of its own.
    private static final String NODE = """
            {"metadata": {"name": "n%1$d"}, "status": {
              "capacity": {"cpu": "%2$d", "memory": "%2$dGi", "pods": "%2$d"},
              "conditions": [{"type": "Ready", "status": "True"}]}}
            """;

    @SuppressWarnings("InlineFormatString") // It is a document of its own.
    private static final String REPLICA_SET = """
            {"metadata": {"name": "w%1$d"}, "spec": {
              "replicas": %2$d,
              "selector": {"matchLabels": {"app": "w%1$d"}},
              "template": {"metadata": {"labels": {"app": "w%1$d"}}, "spec": {"containers": [
                {"name": "task", "image": "none", "resources": {"requests": {"cpu": "100m", "memory": "256Mi"}}}]}}}}
            """;

    private final Map<String, String> executables;
    private final Shape shape;
    private final Programs programs;
    private final Endpoint api;
    private final HttpClient http;
    private final List<Process> servers = new CopyOnWriteArrayList<>();
    private final Cleanup cleanup;

    /** {@code executables} has the path of each of {@link KubernetesBenchmark#PROGRAMS}. */
    KubernetesPlane(Path home, Shape shape, Map<String, String> executables, PrintStream errors)
            throws IOException, InterruptedException {
        this.executables = executables;
        this.shape = shape;
        programs = new Programs(Files.createDirectories(home), Map.of());
        programs.run(command(
                "openssl",
                "req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -days 1 -subj /CN=bench"
                        + " -addext subjectAltName=IP:127.0.0.1"));
        var token = UUID.randomUUID().toString();
        Files.writeString(home.resolve("tokens.csv"), token + ",bench,1,system:masters\n");
        Files.writeString(home.resolve("client.yaml"), CLIENT.formatted(API_PORT, token));
        Files.writeString(home.resolve("scheduler.yaml"), SCHEDULER);
        api = new Endpoint(API_PORT, Optional.of(Endpoint.trusting(home.resolve("cert"))), Optional.of(token));
        http = api.newClient();
        cleanup = new Cleanup(
                () -> servers.reversed()
                        .forEach(server -> server.destroyForcibly().onExit().join()),
                errors);
    }

    String version(String program) throws IOException, InterruptedException {
        return programs.run(command(program, "--version")).lines().findFirst().orElse("");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        launch("etcd", "--data-dir=etcd --quota-backend-bytes=8000000000");
        launch("kube-apiserver", SERVING + """
                --etcd-servers=http://127.0.0.1:2379 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none
                --token-auth-file=tokens.csv --service-account-key-file=key --service-account-signing-key-file=key
                --service-account-issuer=bench --service-cluster-ip-range=10.0.0.0/24
                --disable-admission-plugins=ServiceAccount,TaintNodesByCondition
                --enable-priority-and-fairness=false --max-requests-inflight=0 --max-mutating-requests-inflight=0
                """);
        awaitPath(API_PORT, "/api/v1/namespaces/default");
        launch("kube-scheduler", SERVING + "--config=scheduler.yaml --authorization-always-allow-paths=/metrics");
        launch("kube-controller-manager", SERVING + """
                --kubeconfig=client.yaml --controllers=replicaset --leader-elect=false
                --kube-api-qps=10000 --kube-api-burst=10000 --concurrent-replicaset-syncs=20
                """);
        awaitPath(SCHEDULER_PORT, "/metrics");
        awaitPath(CONTROLLER_PORT, "/healthz");
        // Any node could take all pods, so the scheduler never has to search for room.
        for (int i = 0; i < shape.agents(); i++) {
            create("/api/v1/nodes", NODE.formatted(i, shape.tasks()));
        }
    }

    @Override
    public void submit() throws IOException, InterruptedException {
        for (int i = 0; i < shape.workloads(); i++) {
            create("/apis/apps/v1/namespaces/default/replicasets", REPLICA_SET.formatted(i, shape.instances()));
        }
    }

    /** The scheduler's counter costs the control plane less than a list or a watch of the pods. */
    @Override
    public long startedTasks() throws IOException, InterruptedException {
        requireAlive();
        return boundPods(get(SCHEDULER_PORT, "/metrics"));
    }

    static long boundPods(String metrics) {
        return (long) metrics.lines()
                .filter(line ->
                        line.startsWith("scheduler_schedule_attempts_total{") && line.contains("result=\"scheduled\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Override
    public double residentMib() {
        return servers.stream()
                .mapToDouble(server -> new ProcessFigures(server.pid()).residentMib())
                .sum();
    }

    @Override
    public void close() throws IOException {
        cleanup.close();
        http.close();
    }

    private String[] command(String program, String flags) {
        var command = new ArrayList<>(List.of(flags.strip().split("\\s+", -1)));
        command.addFirst(executables.getOrDefault(program, program));
        return command.toArray(String[]::new);
    }

    private void launch(String program, String flags) throws IOException {
        servers.add(programs.start(programs.home().resolve(program + ".log"), command(program, flags)));
    }

    private void awaitPath(int port, String path) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            requireAlive();
            try {
                get(port, path);
                return;
            } catch (IOException notReady) {
                if (System.nanoTime() - start > WAIT_MAX.toNanos()) {
                    throw failure("Port %d is not ready: %s.".formatted(port, notReady));
                }
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void requireAlive() {
        if (!servers.stream().allMatch(Process::isAlive)) {
            throw failure("One of its servers has exited.");
        }
    }

    private FailedException failure(String cause) {
        return FailedException.refused(
                "Cannot run Kubernetes.",
                cause,
                "Read the logs in '%s'. Use --data DIR to keep them.".formatted(programs.home()));
    }

    private String get(int port, String path) throws IOException, InterruptedException {
        return send(new Endpoint(port, api.tls(), api.token()).request(path));
    }

    private void create(String path, String json) throws IOException, InterruptedException {
        send(api.request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = http.send(
                request.version(HttpClient.Version.HTTP_1_1).timeout(WAIT_MAX).build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException("Kubernetes answered %d: %s".formatted(response.statusCode(), response.body()));
        }
        return response.body();
    }
}

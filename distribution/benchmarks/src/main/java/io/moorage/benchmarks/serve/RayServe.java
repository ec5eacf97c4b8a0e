package io.moorage.benchmarks.serve;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.peer.NetworkNamespace;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A Ray cluster of one node with Ray Serve and its HTTPS proxy, which {@code ray_peer.py} controls. */
final class RayServe implements AutoCloseable {
    /** Scales as soon as Ray can: no delay, and the peak of the last half second. With a short downscale delay, it would stop starting replicas. */
    static final String TUNED = """
            "upscale_delay_s": 0, "downscale_to_zero_delay_s": 1, \
            "aggregation_function": "max", "look_back_period_s": 0.5, "metrics_interval_s": 0.1""";

    private static final Map<String, String> TUNED_VARIABLES = Map.of(
            "RAY_SERVE_HANDLE_AUTOSCALING_METRIC_PUSH_INTERVAL_S", "0.1",
            "RAY_SERVE_REPLICA_AUTOSCALING_METRIC_PUSH_INTERVAL_S", "0.1");

    private final Process process;
    private final Path log;
    private final int port = BenchMaster.freePort();

    RayServe(ServeFiles files, boolean tuned) throws IOException {
        if (!NetworkNamespace.isClosed()) {
            throw new IllegalStateException("Ray must not run in a network with a route to other hosts.");
        }
        log = files.directory().resolve(tuned ? "ray-tuned.log" : "ray.log");
        var builder = new ProcessBuilder(
                        files.downloads().python().toString(),
                        "ray_peer.py",
                        files.downloads().weights().toString(),
                        files.downloads().tokenizer().toString(),
                        Integer.toString(port),
                        files.certificate().toString(),
                        Integer.toString(LoadStep.INSTANCES))
                .directory(files.directory().toFile())
                .redirectError(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("RAY_"));
        builder.environment().put("RAY_USAGE_STATS_ENABLED", "0");
        builder.environment().putAll(tuned ? TUNED_VARIABLES : Map.of());
        process = builder.start();
    }

    /** @param settings further members of the autoscaling configuration, in JSON */
    Deployment deploy(int min, int max, String settings) throws IOException {
        var autoscaling = (ObjectNode) Json.read("{" + settings + "}");
        autoscaling.put("min_replicas", min).put("max_replicas", max).put("initial_replicas", 1);
        send(Json.compact(autoscaling.put("target_ongoing_requests", LoadStep.CONCURRENCY)));
        return new Deployment(ModelClient.https(port), () -> send("{}"));
    }

    /** Returns the number of replicas. */
    private int send(String command) throws IOException {
        var commands = process.outputWriter(StandardCharsets.UTF_8);
        commands.write(command + "\n");
        commands.flush();
        var response = process.inputReader(StandardCharsets.UTF_8).readLine();
        if (response == null) {
            throw new IOException("Ray Serve has exited: " + Files.readString(log));
        }
        return Integer.parseInt(response);
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}

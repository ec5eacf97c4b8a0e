package io.moorage.benchmarks.offers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.Jobs;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * One engine's cluster and the batch role in one layout of {@code moor bench sharing}.
 *
 * @param id the prefix of the batch jobs and log files
 */
record SharingTrial(BenchCluster cluster, SharingEngine engine, SharingLayout layout, String id) {
    private static final Duration STALL_MAX = Duration.ofMinutes(5);

    /** The pause after a warm-up job, in which its driver exits. */
    private static final Duration SETTLING = Duration.ofSeconds(4);

    private static final int MEETING_JOB = -1;

    /** Starts the engine, and warms up both sides with a job each. Every worker that it may have is then up and idle. */
    static SharingTrial start(BenchCluster cluster, SharingEngine engine, SharingLayout layout, String id)
            throws IOException, InterruptedException {
        var trial = new SharingTrial(cluster, engine, layout, id);
        try (var in = Objects.requireNonNull(SharingTrial.class.getResourceAsStream("sharing.py"))) {
            Files.write(trial.script(), in.readAllBytes());
        }
        cluster.moor(
                "quota",
                "set",
                "batch",
                "--limit",
                "cpus=" + layout.batchCores().size());
        trial.submit(
                engine.definition(
                        pin(layout.engineCores()),
                        layout.workersMin(),
                        layout.engineCores().size()),
                "--timeout=300");
        trial.firstBatchTask("warm-batch");
        trial.startAllWorkers("warm-engine");
        return trial;
    }

    /** Submits the jobs, of which even ones go to the engine, and returns their tasks once all have finished. */
    List<SharingRun.Task> runJobs(int jobs, int tasks, int gap) throws IOException, InterruptedException {
        var log = newLog("jobs");
        long start = System.currentTimeMillis();
        for (int job = 0; job < jobs; job++) {
            Thread.sleep(Math.max(0, start + 1000L * gap * job - System.currentTimeMillis()));
            if (job % 2 == 0) {
                submitToEngine(log, job, tasks);
            } else {
                submitToBatch("job" + job, log, job, tasks);
            }
        }
        return awaitTasks(log, jobs * tasks, start);
    }

    /** Returns the time from the submission of a batch task to its start, while idle workers hold every slot. */
    double newcomerSeconds() throws IOException, InterruptedException {
        startAllWorkers("idle-engine");
        return firstBatchTask("newcomer").start();
    }

    void stop() {
        cluster.moor("rm", "--purge", "--yes", engine.name());
    }

    private SharingRun.Task firstBatchTask(String name) throws IOException, InterruptedException {
        var log = newLog(name);
        long start = System.currentTimeMillis();
        submitToBatch(name, log, 1, 1);
        return awaitTasks(log, 1, start).getFirst();
    }

    private void startAllWorkers(String name) throws IOException, InterruptedException {
        int workers = layout.engineCores().size();
        var log = newLog(name);
        submitToEngine(log, MEETING_JOB, workers);
        awaitTasks(log, workers, 0);
        Thread.sleep(SETTLING);
        if (report().path("ready").asInt() != workers + 1) {
            throw FailedException.refused(
                    "Cannot continue the benchmark.",
                    "%s does not have %d idle workers.".formatted(engine.title(), workers),
                    "Use --data DIR to keep the logs.");
        }
    }

    private void submitToBatch(String name, Path log, int job, int tasks) throws IOException {
        submit(
                Jobs.of(id + "-" + name, pin(layout.batchCores()) + " " + command(log, job))
                        .put("role", "batch")
                        .put("array", tasks)
                        .toString(),
                "--detach");
    }

    private void submit(String definition, String flag) throws IOException {
        cluster.moor(
                "run",
                flag,
                Files.writeString(cluster.folder().resolve("definition.json"), definition)
                        .toString());
    }

    private void submitToEngine(Path log, int job, int tasks) throws IOException, InterruptedException {
        switch (engine) {
            case ray -> submitToRay(log, job, tasks);
            case slurm -> submitToSlurm(log, job, tasks);
        }
    }

    private void submitToSlurm(Path log, int job, int tasks) {
        var controller = task("controller");
        var wrapped = command(log, job) + (job == MEETING_JOB ? " " + tasks + " local" : "");
        cluster.moor(
                "exec",
                controller,
                "--",
                "bin/run",
                "sbatch",
                "--output=/dev/null",
                "--array=1-" + tasks,
                "--wrap=" + wrapped);
    }

    private void submitToRay(Path log, int job, int tasks) throws IOException, InterruptedException {
        var dashboard = report().path("endpoints").findValuesAsText("address").stream()
                .filter(address -> address.startsWith("http:"))
                .findFirst()
                .orElseThrow();
        var request = HttpRequest.newBuilder(URI.create(dashboard + "/api/jobs/"))
                .header("Authorization", "Bearer " + rayToken())
                .timeout(STALL_MAX)
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofString(Json.object()
                        .put("entrypoint", command(log, job) + " " + tasks)
                        .toString()));
        try (var client = HttpClient.newHttpClient()) {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException("Ray rejected the job: " + response.body());
            }
        }
    }

    private static List<SharingRun.Task> awaitTasks(Path log, int count, long startMillis)
            throws IOException, InterruptedException {
        long submitted = System.currentTimeMillis();
        while (Files.readAllLines(log).size() < count) {
            if (System.currentTimeMillis()
                            - Math.max(submitted, Files.getLastModifiedTime(log).toMillis())
                    > STALL_MAX.toMillis()) {
                throw FailedException.refused(
                        "The benchmark has stalled.",
                        "No task has finished for %d minutes.".formatted(STALL_MAX.toMinutes()),
                        "Use --data DIR to keep the logs.");
            }
            Thread.sleep(500);
        }
        double start = startMillis / 1000.0;
        return Files.readAllLines(log).stream()
                .map(line -> line.split(" ", -1))
                .map(fields -> new SharingRun.Task(
                        Integer.parseInt(fields[0]),
                        Double.parseDouble(fields[1]) - start,
                        Double.parseDouble(fields[2]) - start))
                .toList();
    }

    private String rayToken() {
        return cluster.moor("exec", task("head"), "--", "cat", "ray.token").strip();
    }

    private String task(String component) {
        return report().path("tasks")
                .valueStream()
                .filter(task -> task.path("component").asText().equals(component))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();
    }

    private JsonNode report() {
        return cluster.master().get("/moorage/v1/workloads/engine/" + engine).json();
    }

    private Path newLog(String name) throws IOException {
        return Files.writeString(cluster.folder().resolve(id + "-" + name + ".log"), "");
    }

    private String command(Path log, int job) {
        return "python3 '%s' '%s' %s".formatted(script(), log, job);
    }

    private static String pin(List<Integer> cores) {
        return "exec taskset -c " + cores.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private Path script() {
        return cluster.folder().resolve("sharing.py");
    }
}

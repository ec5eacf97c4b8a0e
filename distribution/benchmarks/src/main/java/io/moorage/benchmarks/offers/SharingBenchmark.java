package io.moorage.benchmarks.offers;

import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.report.Report;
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

/**
 * Submits Ray jobs and batch jobs in turn. With static partitions, each side has half of the slots and Ray's workers are
 * always up. In the shared pool, either side can use every slot, and Ray's workers start on demand.
 *
 * @param tasks the number of tasks in a job
 * @param gap the seconds between two submissions
 */
public record SharingBenchmark(BenchCluster cluster, Report report, int slots, int jobs, int tasks, int gap) {
    private static final Duration STALL_MAX = Duration.ofMinutes(5);

    public List<SharingRun> measure() throws IOException, InterruptedException {
        try (var in = Objects.requireNonNull(getClass().getResourceAsStream("sharing.py"))) {
            Files.write(script(), in.readAllBytes());
        }
        // The fraction is for Ray's head.
        cluster.startWithResources("cpus:%s.25;mem:%s".formatted(slots, 4096 + 1024 * slots));
        return List.of(
                run("static", "Static partitions", slots / 2, slots / 2), run("shared", "Shared pool", 0, slots));
    }

    private SharingRun run(String name, String title, int workersMin, int slotsMax)
            throws IOException, InterruptedException {
        report.say(title + ": starting Ray, which is installed on first use");
        cluster.moor("quota", "set", "batch", "--limit", "cpus=" + slotsMax);
        var dashboard = startRay(workersMin, slotsMax);
        var log = Files.writeString(cluster.folder().resolve(name + ".log"), "");
        long start = System.currentTimeMillis();
        for (int job = 0; job < jobs; job++) {
            Thread.sleep(Math.max(0, start + 1000L * gap * job - System.currentTimeMillis()));
            var command = "python3 '%s' '%s' %s".formatted(script(), log, job);
            if (job % 2 == 0) {
                submitToRay(dashboard, command + " " + tasks);
            } else {
                submit(
                        Json.object()
                                .put("id", name + job)
                                .put("role", "batch")
                                .put("command", command)
                                .put("array", tasks)
                                .put("cpus", 1)
                                .toString(),
                        "--detach");
            }
            report.progress("Submitted jobs", job + 1, jobs);
        }
        var run = new SharingRun(title, slots, gap, awaitTasks(log, start / 1000.0));
        cluster.moor("rm", "ray");
        report.single(name + "UtilizationPercent", title + ": utilization", 100 * run.utilization(), "%");
        report.single(name + "MakespanSeconds", title + ": all jobs", run.makespan(), "s");
        report.single(
                name + "RayJobSeconds", title + ": mean Ray job", run.meanJobSeconds(SharingRun.Task::onRay), "s");
        report.single(
                name + "BatchJobSeconds", title + ": mean batch job", run.meanJobSeconds(task -> !task.onRay()), "s");
        return run;
    }

    private String startRay(int workersMin, int workersMax) throws IOException {
        submit("""
                {"kind": "engine", "id": "ray", "role": "ray", "template": "ray", "version": "2.60.0",
                 "passEnv": ["PIP_*", "https_proxy", "no_proxy", "ENGINE_CACHE"], "env": {"IDLE_SECONDS": "2"},
                 "components": {"head": {"cpus": 0.25}, "worker": {"count": %s, "max": %s, "mem": 1024}}}
                """.formatted(workersMin, workersMax), "--timeout=300");
        return cluster
                .master()
                .get("/moorage/v1/workloads/engine/ray")
                .json()
                .path("endpoints")
                .findValuesAsText("address")
                .stream()
                .filter(address -> address.startsWith("http:"))
                .findFirst()
                .orElseThrow();
    }

    private void submit(String definition, String flag) throws IOException {
        cluster.moor(
                "run",
                flag,
                Files.writeString(cluster.folder().resolve("definition.json"), definition)
                        .toString());
    }

    private static void submitToRay(String dashboard, String command) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(dashboard + "/api/jobs/"))
                .timeout(STALL_MAX)
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofString(
                        Json.object().put("entrypoint", command).toString()));
        try (var client = HttpClient.newHttpClient()) {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException("Ray rejected the job: " + response.body());
            }
        }
    }

    private List<SharingRun.Task> awaitTasks(Path log, double start) throws IOException, InterruptedException {
        long submitted = System.currentTimeMillis();
        while (Files.readAllLines(log).size() < jobs * tasks) {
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
        return Files.readAllLines(log).stream()
                .map(line -> line.split(" ", -1))
                .map(fields -> new SharingRun.Task(
                        Integer.parseInt(fields[0]),
                        Double.parseDouble(fields[1]) - start,
                        Double.parseDouble(fields[2]) - start))
                .toList();
    }

    private Path script() {
        return cluster.folder().resolve("sharing.py");
    }
}

package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.workload.launch.Evictions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Engines give workers to a batch job of another role. They compete for disk, of which the agent has two shares. */
@Tag("full")
@Tag("engines")
@Tag("root")
class HandOverTest {
    private static final int SHARE = 7000;
    private static final String PINNED = "3\n";

    @Test
    void shouldDrainRayWorkersWithoutFailingATask() throws Exception {
        try (var host = new OfflineHost("ray")) {
            // given two busy workers
            var ray = host.run(elastic("ray", "worker", 0));
            var brake = Files.createFile(host.file("brake"));
            var job = submit(ray, "stream.py");
            job.await("two busy workers", () -> markedWorkers(ray) == 2);

            // when
            var first = newcomer(host, "first", 1);

            // then one worker leaves, and comes back
            assertThat(ray.tasks("worker")).hasSize(1);
            assertThat(ray.report().path("notes").toString()).contains("handed over to other work: 1");
            Files.delete(first);
            job.await("the worker's return", () -> markedWorkers(ray) == 2);
            Files.delete(brake);
            assertThat(job.expect(0)).contains("no task failed");

            // and idle workers leave even for more than a fair share
            newcomer(host, "second", 2);
            assertThat(ray.tasks("worker")).isEmpty();
            assertThat(ray.report().toString()).doesNotContain("TASK_FAILED");
        }
    }

    @Test
    void shouldKeepTheRayWorkerThatHasAnActor() throws Exception {
        try (var host = new OfflineHost("ray")) {
            // given an actor on the newer of two busy workers, which would otherwise be the first to leave
            var ray = host.run(elastic("ray", "worker", 0));
            var brake = Files.createFile(host.file("brake"));
            var waiting = submit(ray, "stubborn.py");
            waiting.await("a busy worker", () -> markedWorkers(ray) == 1);
            var older = ray.tasks("worker").getFirst();
            ray.client("head", """
                    bin/run python -c 'import ray
                    actor = ray.remote(num_cpus=1)(type("A", (), {})).options(name="a", lifetime="detached").remote()
                    ray.get(actor.__ray_ready__.remote())'""").expect(0);
            var newer = ray.tasks("worker").stream()
                    .filter(task -> !task.equals(older))
                    .findFirst()
                    .orElseThrow();
            var status = ray.sandbox(newer).resolve(".engine/status");
            host.await("the report of the actor", () -> Files.readString(status).equals(PINNED));

            // when
            submitNewcomer(host, "first", 1);
            host.await("the hand-over", () -> ray.report().toString().contains("Handing over worker-0"));
            Files.delete(brake);

            // then
            host.await("the newcomer", () -> Files.exists(host.file("first")));
            assertThat(waiting.expect(0)).contains("the task finished");
            assertThat(ray.tasks("worker")).containsExactly(newer);
        }
    }

    @Test
    void shouldNotUseUpARayTasksRetriesWhenItsWorkerIsKilled() throws Exception {
        try (var host = new OfflineHost("ray")) {
            // given
            var ray = host.run(Example.of("ray")
                    .with("{'stopTimeout': '3s', 'components': {'worker': {'scale': {'min': 1, 'max': 1}}}}"));
            var brake = Files.createFile(host.file("brake"));
            var job = submit(ray, "stubborn.py");

            // when its worker is killed more often than the task may be retried
            for (int kills = 0; kills < 2; kills++) {
                job.await("a busy worker", () -> markedWorkers(ray) == 1);
                var worker = ray.tasks("worker").getFirst();
                host.shell.run("moor restart --force " + worker);
                host.await("the worker's end", () -> !ray.tasks("worker").contains(worker));
                assertThat(host.processes(worker)).isEmpty();
            }
            job.await("a busy worker", () -> markedWorkers(ray) == 1);
            Files.delete(brake);

            // then
            assertThat(job.expect(0)).contains("the task finished");
        }
    }

    @Test
    void shouldFinishARayJobWhoseRevocableWorkerIsEvicted() throws Exception {
        try (var host = new OfflineHost("ray")) {
            // given
            var ray = host.run(elastic("ray", "worker", 0)
                    .with("{'revocable': true, 'components': {'worker': {'scale': {'max': 1}}}}"));
            var brake = Files.createFile(host.file("brake"));
            var job = submit(ray, "stubborn.py");
            job.await("a busy worker", () -> markedWorkers(ray) == 1);
            assertThat(ray.report().path("tasks").findValuesAsText("revocable")).containsExactly("true");

            var seen = Instant.now();
            job.await("a run whose eviction counts", () -> Evictions.counts(seen, Instant.now()));

            // when the role's limit leaves room only for the head
            host.shell.run("moor quota set engine --limit cpus=0.25");
            job.await("the eviction", () -> ray.report().path("evictions").asInt() == 1);
            host.shell.run("moor quota set engine --limit cpus=8");
            Files.delete(brake);

            // then
            assertThat(job.expect(0)).contains("the task finished");
            assertThat(ray.report().toString()).doesNotContain("TASK_FAILED");
        }
    }

    @Test
    void shouldRescaleAFlinkJobFromAFreshCheckpoint() throws Exception {
        try (var host = new OfflineHost("flink")) {
            // given a stream on two TaskManagers
            var flink = host.run(elastic("flink", "taskmanager", 1));
            var brake = Files.createFile(host.file("brake"));
            var job = flink.client("jobmanager", FlinkTest.RUNNING_SUM + " 1000000 " + brake);
            var jobs = flink.endpoint("dashboard") + "/jobs";
            job.await("the job", () -> host.get(jobs).at("/jobs/0").has("id"));
            var stream = jobs + "/" + host.get(jobs).at("/jobs/0/id").asText();
            job.await("two TaskManagers", () -> parallelism(host, stream) == 2);

            // when
            long askedAt = System.currentTimeMillis();
            var first = newcomer(host, "first", 1);

            // then it continues on one, and returns to two
            job.await("one TaskManager", () -> parallelism(host, stream) == 1);
            var checkpoints = host.get(stream + "/checkpoints");
            var restored = host.get(stream + "/checkpoints/details/" + checkpoints.at("/latest/restored/id"));
            assertThat(restored.path("trigger_timestamp").asLong()).isGreaterThan(askedAt);
            Files.delete(first);
            job.await("the TaskManager's return", () -> parallelism(host, stream) == 2);
            Files.delete(brake);
            assertThat(job.expect(0)).contains("sum=500000500000");

            // and the idle one leaves, but never the minimum
            newcomer(host, "second", 1);
            assertThat(flink.tasks("taskmanager")).hasSize(1);
            assertThat(flink.report().toString())
                    .contains("handed over to other work: 2")
                    .doesNotContain("TASK_FAILED");
        }
    }

    @Test
    void shouldKeepATaskManagerWhoseJobMayNotRestart() throws Exception {
        try (var host = new OfflineHost("flink")) {
            // given
            var flink = host.run(
                    elastic("flink", "taskmanager", 0).with("{'components': {'taskmanager': {'scale': {'max': 1}}}}"));
            var brake = Files.createFile(host.file("brake"));
            var job = flink.client(
                    "jobmanager",
                    "printf '\\nrestart-strategy.type: none\\n' >>conf/config.yaml; %s 100000 %s"
                            .formatted(FlinkTest.RUNNING_SUM, brake));
            job.await(
                    "a TaskManager",
                    () -> flink.report().at("/components/1/ready").asInt() == 1);

            // then it reports that it cannot leave, until the job has finished
            var status = flink.sandbox(flink.tasks("taskmanager").getFirst()).resolve(".engine/status");
            job.await("the report", () -> Files.readString(status).equals(PINNED));
            Files.delete(brake);
            newcomer(host, "first", 2);
            assertThat(job.expect(0)).contains("sum=5000050000");
        }
    }

    @Test
    void shouldDecommissionANodeManagerWithoutFailingATask() throws Exception {
        try (var host = new OfflineHost("hadoop")) {
            // given a job that has grown to two NodeManagers
            var hadoop = host.run(elastic("hadoop", "nodemanager", 1)
                    .with("{'components': {'datanode': {'instances': 1}, 'nodemanager': {'mem': '1536MiB'}}}")
                    .with("{'config': {'conf/hdfs-site.xml': {'dfs.replication': 1}}}"));
            var job = hadoop.client("resourcemanager", "bin/hadoop example pi 12 1000");
            var nodes = hadoop.endpoint("dashboard") + "/ws/v1/cluster/nodes";
            job.await(
                    "containers on two NodeManagers",
                    () -> host.get(nodes).findValues("numContainers").stream()
                                    .filter(count -> count.asInt() > 0)
                                    .count()
                            == 2);
            var output = hadoop.sandbox(hadoop.tasks("nodemanager").getLast()).resolve("stdout");

            // when
            newcomer(host, "first", 1);

            // then
            assertThat(output).content().contains("The NodeManager is decommissioned.");
            assertThat(job.expect(0)).contains("Estimated value of Pi is 3.1").doesNotContain("Failed map", "FAILED");
            assertThat(hadoop.tasks("nodemanager")).hasSize(1);
            assertThat(hadoop.report().toString())
                    .contains("handed over to other work: 1")
                    .doesNotContain("TASK_FAILED");
        }
    }

    /** Returns an example with up to two workers, which never leave because of their idle timeout. */
    private static Example elastic(String engine, String worker, int count) throws Exception {
        return Example.of(engine)
                .with("{'role': 'engine', 'env': {'IDLE_SECONDS': '3600'}}")
                .with("{'components': {'%s': {'scale': {'min': %d, 'max': 2}, 'disk': '%dMiB'}}}"
                        .formatted(worker, count, SHARE));
    }

    private static Shell.Job submit(Deployment ray, String script) throws Exception {
        return ray.client(
                "head",
                "bin/run ray job submit -- python %s %s"
                        .formatted(
                                Path.of("src/test/python", script).toAbsolutePath(),
                                ray.host().shell.home()));
    }

    private static long markedWorkers(Deployment ray) throws Exception {
        return ray.tasks("worker").stream()
                .map(ray.host()::file)
                .filter(Files::exists)
                .count();
    }

    private static int parallelism(OfflineHost host, String job) throws Exception {
        return host.get(job).at("/vertices/1/tasks/RUNNING").asInt();
    }

    /** Waits until a new batch job has started. It runs until the returned file is deleted. */
    private static Path newcomer(OfflineHost host, String id, int shares) throws Exception {
        submitNewcomer(host, id, shares);
        host.await("the newcomer", () -> Files.exists(host.file(id)));
        return host.file(id);
    }

    private static void submitNewcomer(OfflineHost host, String id, int shares) throws Exception {
        var definition = Example.JSON
                .createObjectNode()
                .put("id", id)
                .put("role", "newcomer")
                .put("array", 1)
                .put("cpus", 0.1)
                .put("disk", shares * SHARE)
                .put("command", "touch %1$s; while [ -e %1$s ]; do sleep 0.2; done".formatted(host.file(id)));
        host.shell.run("moor run --detach " + new Example(definition).write(host.shell.home()));
    }
}

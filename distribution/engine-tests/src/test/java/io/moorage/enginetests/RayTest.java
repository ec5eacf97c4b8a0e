package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("engines")
@Tag("root")
class RayTest {
    static final String SQUARES = "bin/run ray job submit -- python "
            + Path.of("src/test/python/squares.py").toAbsolutePath();
    static final Path GREEDY = Path.of("src/test/python/greedy.py").toAbsolutePath();

    @Test
    void shouldFollowDemandAndFinishAJobThroughFaults() throws Exception {
        try (var host = new OfflineHost("ray")) {
            // given a cluster without workers
            var ray = host.run(
                    Example.of("ray").with("{'env': {'IDLE_SECONDS': '15'}, 'components': {'worker': {'gpus': 1}}}"));
            assertThat(ray.tasks("worker")).isEmpty();

            // when a job occupies two, and one of them and the master are killed
            var brake = Files.createFile(host.file("brake"));
            var job = ray.client("head", SQUARES + " 100 " + brake.getParent());
            job.await(
                    "two busy workers",
                    () -> ray.tasks("worker").stream()
                                    .map(host::file)
                                    .filter(Files::exists)
                                    .count()
                            == 2);
            assertThat(host.shell.run("ss -Hltn").lines()).allMatch(line -> line.contains("127.0.0.1"));
            ray.crash(ray.tasks("worker").getFirst());
            ray.surviveMasterRestart();
            Files.delete(brake);

            // then
            assertThat(job.expect(0)).contains("sum=328350");
            host.await("idle workers to leave", () -> ray.tasks("worker").isEmpty());
            assertThat(host.get(OfflineHost.API + "/tasks?partial=true")
                            .path("tasks")
                            .findValuesAsText("state"))
                    .filteredOn("TASK_FINISHED"::equals)
                    .hasSizeGreaterThanOrEqualTo(2);
            assertThat(ray.client(
                                    "head",
                                    "bin/run python -c 'import ray; print(ray.get(ray.remote(num_cpus=0, num_gpus=1)(lambda: ray.get_gpu_ids()).remote()))'")
                            .expect(0))
                    .contains("[0]");
            assertThat(ray.client(
                                    "head",
                                    "bin/run python "
                                            + Path.of("src/test/python/worker_helpers.py")
                                                    .toAbsolutePath())
                            .expect(0))
                    .contains("variable=set", "printed by the worker", "raylet reported");
            host.shell.run("moor rm ray");
            assertThat(host.foreignProcesses()).isEmpty();
        }
    }

    @Test
    void shouldRunAnOlderRayWhoseWorkerCannotUseTheHeadsDirectory() throws Exception {
        // given a worker that sees no process of the head, as on another host
        var example = Example.of("ray").open().with("""
                {'version': '2.40.0', 'env': {'IDLE_SECONDS': '5'}, 'components': {'worker':
                  {'scale': {'max': 1}, 'command': 'exec env IP=192.0.2.2 unshare --pid --fork --mount-proc bin/run bin/start'}}}""");
        try (var host = OfflineHost.onHostAddress(example)) {
            // A driver of this version connects to any node that has its address.
            host.shell.run("ip address add 192.0.2.2/32 dev host1");
            var ray = host.run(example);
            var request =
                    "bin/run python -c 'import ray.autoscaler.sdk as sdk, ray; ray.init(); sdk.request_resources(%d)'";

            // when
            ray.client("head", request.formatted(1)).expect(0);
            host.await("the requested worker", () -> ray.tasks("worker").size() == 1 && ray.ready());
            var worker = ray.tasks("worker");
            var job = ray.client("head", SQUARES + " 10 " + host.shell.home());

            // then
            assertThat(job.expect(0)).contains("sum=285");
            assertThat(ray.tasks("worker")).isEqualTo(worker);
            try (var found = Files.find(
                    ray.sandbox(worker.getFirst()).resolve("tmp"), 3, (file, any) -> file.endsWith("raylet.out"))) {
                assertThat(found).hasSize(1);
            }
            ray.client("head", request.formatted(0)).expect(0);
            host.await("the idle worker to leave", () -> ray.tasks("worker").isEmpty());
            assertThat(host.get(OfflineHost.API + "/tasks?partial=true")
                            .path("tasks")
                            .findValuesAsText("state"))
                    .contains("TASK_FINISHED")
                    .doesNotContain("TASK_FAILED");
        }
    }

    @Test
    void shouldKillAndRetryAGreedyTaskAndKeepItsNode() throws Exception {
        try (var host = new OfflineHost("ray")) {
            // given
            var ray = host.run(Example.of("ray").with("{'components': {'worker': {'scale': {'min': 1, 'max': 1}}}}"));
            var nodes = ray.tasks("");

            // when
            var job = ray.client("head", "bin/run python %s %s".formatted(GREEDY, host.file("attempted")));

            // then
            assertThat(job.expect(0)).contains("retried beside the actor", "always greedy: OutOfMemoryError");
            assertThat(ray.tasks("")).isEqualTo(nodes);
        }
    }
}

package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WorkflowTest {
    private static final String CI = """
            {'id':'ci','command':'x','env':{'A':'1','B':'2'},'forgetAfterSeconds':600,'steps':[
              {'name':'clean','afterAlways':['pack']},
              {'name':'build','outputs':['./bin/'],'env':{'B':'3'}},
              {'name':'test','after':['build'],'array':'5-6','outputs':['log']},
              {'name':'pack','inputs':['build','test']},
              {'name':'alert','afterFailure':['pack']}]}""";

    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void submit() {
        host.addAgent("a", 8);
        host.submit(CI);
    }

    @Test
    void shouldRunStepsInOrderWithTheFilesOfTheirDependencies() {
        var build = run("build", 0);
        run("test", 0, 0);
        var pack = run("pack", 0);
        run("clean", 0);

        assertThat(build.info().command().environment()).containsEntry("A", "1").containsEntry("B", "3");
        assertThat(build.info().files().orElseThrow().outputs()).containsExactly("bin");
        assertThat(inputs(pack))
                .extracting(TaskFiles.Input::directory)
                .containsExactly("inputs/build", "inputs/test/5", "inputs/test/6");
        assertThat(state("ci")).isEqualTo("succeeded");
        assertThat(state("ci--alert")).isEqualTo("skipped");
        assertThat(host.get("").path("jobs")).hasSize(1);
        assertThat(host.get("/ci/results?from=2&limit=2").findValuesAsText("step"))
                .containsExactly("test", "pack");
    }

    @Test
    void shouldFollowFailureEdgesAndRetryFromTheFailedTask() {
        run("build", 0);
        run("test", 0, 1);
        assertThat(host.start()).containsExactlyInAnyOrder("ci--alert", "ci--clean");
        assertThat(host.request("POST", "/ci/retry", "").status()).isEqualTo(409);
        host.runAll();
        assertThat(state("ci")).isEqualTo("failed");
        assertThat(state("ci--pack")).isEqualTo("skipped");

        host.request("POST", "/ci/retry", "");

        assertThat(run("test", 0).index()).isEqualTo(6);
        run("pack", 0);
        run("clean", 0);
        assertThat(state("ci")).isEqualTo("succeeded");
    }

    @Test
    void shouldRerunFromAStepThatSucceeded() {
        host.runAll();

        assertThat(host.request("POST", "/ci/retry", "{'from':'typo'}").status())
                .isEqualTo(422);
        host.request("POST", "/ci/retry", "{'from':'pack'}");

        run("pack", 0);
        run("clean", 0);
        assertThat(host.start()).isEmpty();
    }

    @Test
    void shouldRerunAStepOnceForAllTasksThatMissItsOutputs() {
        run("build", 0);
        host.offer();
        var tests = host.live();
        loseInput(tests.get(0));
        host.offer();
        var rebuild = host.live("ci--build").getFirst();
        host.exit(rebuild, 0);
        loseInput(tests.get(1));

        var test = run("test", 0, 0);

        assertThat(inputs(test).getFirst().taskId()).isEqualTo(rebuild.id());
        assertThat(test.variable("MOORAGE_TRY")).isEqualTo("1");
    }

    @Test
    void shouldFailWhenOutputsAreLostEveryTime() {
        for (int round = 0; round < 30 && !state("ci").equals("failed"); round++) {
            host.world().advance(Duration.ofMinutes(1));
            host.offer();
            host.live("ci--test").forEach(this::loseInput);
            host.live().forEach(task -> host.exit(task, 0));
        }

        assertThat(host.get("/ci").at("/outcomes/not_started").asInt()).isEqualTo(2);
        assertThat(host.tasks())
                .filteredOn(task -> task.job().equals("ci--build"))
                .hasSize(6);
    }

    @Test
    void shouldExpireOnlyAsAWhole() {
        run("build", 0);
        host.world().advance(Duration.ofHours(1));
        assertThat(state("ci--build")).isEqualTo("succeeded");

        host.runAll();
        host.world().advance(Duration.ofSeconds(601));

        assertThat(host.world().committed()).isEmpty();
    }

    @Test
    void shouldBeCancelledOnlyAsAWholeAndAcceptItsOwnExport() {
        var exported = host.get("/ci").path("definition");
        host.start();
        assertThat(host.request("DELETE", "/ci--build", "").status()).isEqualTo(409);
        assertThat(host.request("POST", "", "{'id':'ci','tasks':['x']}").status())
                .isEqualTo(409);

        host.request("DELETE", "/ci", "");
        host.world().restart();

        assertThat(host.start()).isEmpty();
        assertThat(host.world().committed()).isEmpty();
        host.submit(exported.toString());
        assertThat(host.get("/ci").path("definition")).isEqualTo(exported);
    }

    @Test
    void shouldRunEachCombinationOfAMatrix() {
        host.submit("{'id':'m','command':'x','matrix':{'B':['1.10','$x y',true],'A':[1,2]}}");
        host.world().restart();
        host.start();

        assertThat(host.live("m"))
                .map(task -> task.variable("A") + "/" + task.variable("B"))
                .containsExactly("1/1.10", "1/$x y", "1/true", "2/1.10", "2/$x y", "2/true");
        assertThat(host.get("/m/results").at("/results/3/parameters/A").asText())
                .isEqualTo("2");
    }

    /** Restarts the scheduler, checks that only this step starts, and lets its tasks exit. */
    private BatchTask run(String step, int... codes) {
        host.world().restart();
        assertThat(host.start()).hasSize(codes.length).containsOnly("ci--" + step);
        var tasks = host.live();
        for (int i = 0; i < codes.length; i++) {
            host.exit(tasks.get(i), codes[i]);
        }
        return tasks.getFirst();
    }

    private void loseInput(BatchTask task) {
        host.world().forget(task.id());
        host.world()
                .send(new TaskStatus(
                        task.id(),
                        TaskState.TASK_FAILED,
                        StatusSource.AGENT,
                        Optional.of(StatusReason.CONTAINER_LAUNCH_FAILED),
                        inputs(task).getFirst().lostMessage(),
                        Optional.of(task.info().agentId()),
                        host.world().now(),
                        Optional.of(new StatusUuid("lost")),
                        Optional.empty(),
                        Optional.empty()));
    }

    private static List<TaskFiles.Input> inputs(BatchTask task) {
        return task.info().files().orElseThrow().inputs();
    }

    private String state(String id) {
        return host.get("/" + id).path("state").asText();
    }
}

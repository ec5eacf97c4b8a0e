package io.moorage.engine.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.api.VolumeMount;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.volume.VolumeClaim.Access;
import io.moorage.engine.command.VolumeChange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeWritersTest extends VolumeScene {
    private static VolumeMount of(String workload, boolean readOnly) {
        var mount = VolumeMount.of(workload, "data", "data", 100);
        return new VolumeMount("data", "data", readOnly, 100, Optional.empty(), mount.placement(), Optional.empty());
    }

    @Test
    void shouldDropASecondWriterUntilTheFirstHasEnded() {
        var first = run(one, of("/prod", false));

        assertThat(tryLaunch(one, of("/staging", false))).contains("TASK_DROPPED", "allows one writer", "prod");
        scene.advance(Duration.ofSeconds(6));
        assertThat(tryLaunch(one, of("/prod", false))).contains("TASK_DROPPED", "allows one writer");

        one.says(framework.id(), first, TaskState.TASK_KILLING);
        scene.advance(Duration.ofSeconds(6));
        assertThat(tryLaunch(one, of("/staging", false))).contains("allows one writer");

        one.says(framework.id(), first, TaskState.TASK_KILLED);
        scene.advance(Duration.ofSeconds(6));
        assertThat(tryLaunch(one, of("/staging", false))).isEmpty();
    }

    @Test
    void shouldDropTheSecondOfTwoWritersInOneAccept() {
        var first = task(one, of("/db", false));
        var second = task(one, of("/db", false));

        launch(one, first, second);

        assertThat(framework.statuses(first.taskId().value())).isEmpty();
        assertThat(framework.statuses(second.taskId().value()))
                .singleElement()
                .satisfies(status -> assertThat(status.message()).contains("allows one writer"));
    }

    @Test
    void shouldLetReadersMountBesideAWriter() {
        run(one, of("/report", true));

        assertThat(tryLaunch(one, of("/db", false))).isEmpty();
        assertThat(tryLaunch(one, of("/report", true))).isEmpty();
    }

    @Test
    void shouldKeepAVolumeForADefinitionWithoutATask() {
        create(one, "data", 100);
        claim("service:prod", "data", Access.WRITE, Optional.empty());

        assertThat(tryLaunch(one, of("/staging", false))).contains("'service:prod' writes to it");
        assertThat(ask(new VolumeChange.Destroy(SHOP, "data"))).contains("the definition of 'service:prod' mounts it");

        framework.call(new SchedulerCall.ClaimVolumes(true, List.of(), List.of()));
        assertThat(ask(new VolumeChange.Destroy(SHOP, "data"))).isEmpty();
    }

    @Test
    void shouldKeepANewVolumeForTheFirstDefinitionThatNamedIt() {
        claim("service:prod", "data", Access.WRITE, Optional.empty());
        claim("service:staging", "data", Access.WRITE, Optional.empty());

        assertThat(tryLaunch(one, of("/staging", false))).contains("'service:prod' writes to it");
        assertThat(volume("data").holder()).isEmpty();
        scene.advance(Duration.ofSeconds(6));
        assertThat(tryLaunch(one, of("/prod", false))).isEmpty();
    }

    @Test
    void shouldKeepTheSettingAfterItsDefinitionIsGone() {
        allowManyWriters("data");
        run(one, of("/web", false));
        framework.call(new SchedulerCall.ClaimVolumes(true, List.of(), List.of()));

        assertThat(volume("data").claims()).isEmpty();
        assertThat(tryLaunch(one, of("/worker", false))).isEmpty();
    }
}

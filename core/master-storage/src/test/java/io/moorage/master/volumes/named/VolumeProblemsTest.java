package io.moorage.master.volumes.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.NamedVolumeBuilder;
import io.moorage.link.volume.VolumeSnapshot;
import io.moorage.link.volume.VolumeSource;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.NamedVolumeApi.SnapshotRow;
import io.moorage.protocol.api.NamedVolumeApi.VolumeProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VolumeProblemsTest {
    private final NamedVolumeBuilder volume = NamedVolume.create(
                    "a".repeat(32), new Role("red"), "db", at(0), 8, VolumeSettings.DEFAULT)
            .edit();

    @Test
    void shouldReportAFailureUntilALaterSnapshotSucceeds() {
        volume.snapshots(List.of(snapshot(1, false))).event(at(2), Kind.SNAPSHOT_FAILED, "The store is full.");
        assertThat(row().problems()).singleElement().asString().contains("failed snapshot", "The store is full.");

        volume.snapshots(List.of(snapshot(1, false), snapshot(3, false)));
        assertThat(row().problems()).isEmpty();
    }

    @Test
    void shouldReportASnapshotThatHangsWithoutAnError() {
        volume.snapshotRequest(Optional.of(snapshot(1, false).request())).event(at(2), Kind.SNAPSHOT_LATE, "");

        assertThat(row().problems()).singleElement().asString().contains("late snapshot", "no intact snapshot");
    }

    @Test
    void shouldNotShowADamagedSnapshotAsTheNewest() {
        volume.snapshots(List.of(snapshot(1, false), snapshot(2, true)));
        assertThat(row().newestSnapshot().map(SnapshotRow::at)).contains(at(1));
        assertThat(row().problems()).extracting(VolumeProblem::critical).containsExactly(false);

        volume.snapshots(List.of(snapshot(2, true)));
        assertThat(row().problems()).extracting(VolumeProblem::critical).containsExactly(true);
    }

    @Test
    void shouldReportARecoveryWithoutAnAgent() {
        volume.source(Optional.of(new VolumeSource.Snapshot("a".repeat(32), "s1")));

        assertThat(row().problems()).singleElement().asString().contains("cannot be restored", "No agent has room");
    }

    @Test
    void shouldStopReportingASlowSnapshotOnceItSucceeds() {
        volume.snapshots(List.of(snapshot(1, false))).event(at(1).plus(Duration.ofHours(2)), Kind.SNAPSHOT_LATE, "");
        assertThat(row().problems()).isEmpty();

        volume.event(at(3), Kind.SNAPSHOT_LATE, "");
        assertThat(row().problems()).singleElement().asString().contains("late snapshot");
    }

    @Test
    void shouldReportAVolumeThatCouldNotGrow() {
        var scene = new Scene();
        var agent = new FakeAgent(scene, "one").register();
        scene.submit(new Command.AgentReportedVolumes(
                agent.id(), agent.session(), new ToMaster.VolumeReport(1, AgentVolumes.NONE)));
        var framework = new FakeFramework(scene, "db").subscribe();
        framework.accept(
                List.of(framework.offerOf(agent).id()),
                Filters.DEFAULT,
                Stream.of(8, 4096)
                        .map(size ->
                                NewTask.named("t" + size)
                                        .on(agent.id())
                                        .with(Resources.of(1, 64, 0))
                                        .build()
                                        .toBuilder()
                                        .volumes(List.of(new VolumeMount(
                                                "db",
                                                "data",
                                                true,
                                                size,
                                                Optional.empty(),
                                                VolumeMount.of("/db", "db", "data", size)
                                                        .placement(),
                                                Optional.empty())))
                                        .build())
                        .toArray(TaskInfo[]::new));

        assertThat(new VolumeViews(EngineConfig.DEFAULT, true)
                        .rows(scene.state(), Sight.ALL)
                        .getFirst()
                        .problems())
                .singleElement()
                .asString()
                .contains("has not grown to 4GiB");
    }

    private NamedVolumeRow row() {
        var state = ClusterAppliers.apply(ClusterState.EMPTY, new DurableChange.VolumeSet(volume.build()));
        return new VolumeViews(EngineConfig.DEFAULT, true)
                .rows(state, Sight.ALL)
                .getFirst();
    }

    private static VolumeSnapshot snapshot(int day, boolean damaged) {
        return new VolumeSnapshot(
                "s" + day,
                1,
                new NamedVolume.SnapshotRequest("r" + day, at(day), true),
                1,
                Duration.ZERO,
                Optional.empty(),
                damaged);
    }

    private static Instant at(int day) {
        return Instant.EPOCH.plus(Duration.ofDays(day));
    }
}

package io.moorage.engines;

import static io.moorage.engines.AdjustingHost.TOY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.VolumeSettings;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.testkit.SchedulerHost;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The volume that each instance has at 'data'. */
class InstanceVolumesTest implements SchedulerFactory {
    private static final String VOLUME = "'volume': 10";

    private final SchedulerFactory engines = new EnginesSchedulerFactory();
    private boolean amongPreviousMasters;
    private final EngineHost engine = new EngineHost(this);
    private final SchedulerHost host = engine.host;

    @Override
    public SchedulerDescription describe() {
        return engines.describe();
    }

    @Override
    public Scheduler create(Start start) {
        var config = new HashMap<>(start.config());
        if (amongPreviousMasters) {
            config.put(EnginesScheduler.PREVIOUS_MASTERS, "true");
        }
        return engines.create(new Start(start.incarnation(), start.state(), start.now(), start.entropy(), config));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            worker   | ``                           | 24 | 0   | false
            worker   | , 'snapshots': '1h'          | 1  | 0   | false
            worker   | , 'recover': 'auto'          | 24 | 120 | false
            worker   | , 'recover': {'empty': true} | 24 | 0   | true
            datanode | ``                           | 0  | 0   | true
            datanode | , 'recover': 'manual'        | 0  | 0   | false
            """)
    void shouldStartEmptyAfterALossOnlyOnRequestOrIfTheEngineReplicates(
            String component, String fields, int snapshotHours, int leaseSeconds, boolean empty) {
        var response = engine.put("%s, 'components': {'%s': {'volumes': {'data': {'size': '16MiB'%s}}}}"
                .formatted(component.equals("worker") ? TOY : "'template': 'hadoop'", component, fields));
        engine.converge();

        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
        assertThat(settings(component).snapshotEvery()).hasHours(snapshotHours);
        assertThat(settings(component).lease()).hasSeconds(leaseSeconds);
        assertThat(settings(component).emptyIfLost()).isEqualTo(empty);
    }

    @Test
    void shouldApplyChangedSnapshotsToTheSameVolumes() {
        var fields = TOY + ", 'volumes': {'data': {'size': '16MiB'%s}}";
        engine.put(fields.formatted(""));
        engine.converge();
        var before = host.volumes().holders();

        engine.put(fields.formatted(", 'snapshots': '1h'"));
        engine.converge();

        assertThat(settings("worker").snapshotEvery()).hasHours(1);
        assertThat(host.volumes().holders()).hasSize(3).isEqualTo(before);
    }

    @Test
    void shouldKeepPersistentVolumesWhileAPreviousMasterCanTakeOverAndThenAdoptThem() {
        startWithPersistentVolumes();
        var first = engine.task("head-0").info();
        engine.exit(engine.task("head-0"), 1);
        engine.converge();
        var second = engine.task("head-0").info();
        assertThat(second.resources().persistentVolumes())
                .isEqualTo(first.resources().persistentVolumes());

        setMasters(false);
        assertThat(engine.task("head-0").info()).isEqualTo(second);
        assertThat(host.volumes().holders()).isEmpty();
        engine.start(VOLUME + ", 'env': {'ALL': 'restart'}");
        host.settle(5);
        engine.converge();

        assertThat(host.volumes().holders())
                .hasSize(3)
                .containsEntry(engine.task("head-0").info().volumes().getFirst().name(), first.agentId());
        // Only an adoption frees a persistent volume without an operation that destroys it.
        assertThat(host.agentIds()).allMatch(agent -> host.reserved(agent).isEmpty());
        assertThat(host.takeCalls().toString()).doesNotContain("Destroy");
    }

    @Test
    void shouldGiveAnAddedInstanceAPersistentVolumeWhileAPreviousMasterCanTakeOver() {
        startWithPersistentVolumes();

        engine.scale(3, "");
        engine.converge();

        assertThat(host.live())
                .hasSize(4)
                .noneMatch(task -> task.info().resources().persistentVolumes().isEmpty());
        assertThat(host.volumes().holders()).isEmpty();
    }

    @Test
    void shouldKeepPersistentVolumesUntilAPurge() {
        startWithPersistentVolumes();
        var volume = engine.task("head-0").info().resources().persistentVolumes();

        host.request("DELETE", EngineHost.PATH + "/c", "");
        engine.converge();
        assertThat(host.live()).isEmpty();
        assertThat(engine.submit("'volume': 20").status()).isEqualTo(409);
        engine.start(VOLUME);
        assertThat(engine.task("head-0").info().resources().persistentVolumes()).isEqualTo(volume);
        assertThat(engine.env("head-0")).containsEntry("FIRST_START", "false");
        assertThat(host.request("DELETE", EngineHost.PATH + "/c?purge=true", "").status())
                .isEqualTo(409);
        host.request("DELETE", EngineHost.PATH + "/c?purge=true&lose=data", "");
        engine.converge();

        assertThat(host.agentIds()).allMatch(agent -> host.reserved(agent).isEmpty());
        assertThat(host.committed()).isEmpty();
    }

    @Test
    void shouldRejectAPathWhileAPreviousMasterCanTakeOver() {
        setMasters(true);

        var response = host.request(
                "PUT", EngineHost.PATH, "{'moorage': 1, 'kind': 'engine', 'id': 'c/d', %s}".formatted(TOY));

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("until all masters are upgraded");
    }

    private void startWithPersistentVolumes() {
        setMasters(true);
        engine.start(VOLUME);
        assertThat(host.live())
                .hasSize(3)
                .noneMatch(task -> task.info().resources().persistentVolumes().isEmpty());
    }

    private void setMasters(boolean previous) {
        amongPreviousMasters = previous;
        host.restart();
        engine.converge();
    }

    private VolumeSettings settings(String component) {
        return engine.task(component + "-0")
                .info()
                .volumes()
                .getFirst()
                .settings()
                .orElseThrow();
    }
}

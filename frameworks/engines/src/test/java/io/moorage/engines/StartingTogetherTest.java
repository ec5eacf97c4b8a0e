package io.moorage.engines;

import static io.moorage.engines.AdjustingHost.TOY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.api.demand.Shape;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.offer.TaskSize;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An engine's minimum starts together or not at all, and HDFS's metadata gets a named volume. */
class StartingTogetherTest {
    private static final String NINE_CPUS = TOY + ", 'cpus': 1, 'instances': 8";
    private static final String HADOOP =
            "'template': 'hadoop', 'components': {'datanode': {'volumes': {'data': {'size': '1GiB'}}}}";

    private final AdjustingHost cluster = new AdjustingHost();
    private final EngineHost engine = cluster.engine;
    private final SchedulerHost host = cluster.host;

    @Test
    void shouldLaunchNothingAndExplainItUntilTheWholeMinimumFits() {
        cluster.run(NINE_CPUS);
        host.restart();
        engine.converge();
        assertThat(host.live()).isEmpty();
        assertThat(engine.field("/message")).contains("The 9 members must start together");
        assertThat(host.sharing().demands())
                .singleElement()
                .satisfies(demand ->
                        assertThat(demand.shapes()).extracting(Shape::count).containsExactly(1, 8));

        host.addAgent("c", 1);
        host.offer();

        assertThat(host.live()).hasSize(9);
    }

    @Test
    void shouldStartOneOfTwoEnginesThatDoNotFitTogether() {
        var fields = TOY + ", 'cpus': 1, 'instances': 4";
        cluster.put(fields);
        host.request("PUT", EngineHost.PATH, "{'moorage': 1, 'kind': 'engine', 'id': 'd', %s}".formatted(fields));

        engine.converge();

        assertThat(host.live()).hasSize(5).allMatch(task -> task.info().name().startsWith("c."));
    }

    @Test
    void shouldHoldAWorkersCommandUntilTheHeadIsReady() {
        cluster.put(TOY);
        cluster.launch();
        var worker = engine.task("worker-0");
        assertThat(engine.env("worker-0"))
                .containsEntry("ENGINE_WAITS", "true")
                .containsEntry("HEAD_PORT_RPC", engine.env("head-0").get("PORT_RPC"));
        assertThat(engine.takeUpdates(worker)).isEmpty();

        engine.report(engine.task("head-0"), 0);

        assertThat(engine.takeUpdates(worker).getLast().inbox().toUtf8()).isEqualTo("ENGINE_MAY_START=true\n");
    }

    @Test
    void shouldStayTogetherAfterALaunchThatTheMasterDrops() {
        cluster.put(TOY + ", 'cpus': 1, 'instances': 7");
        host.voidNextOffers();
        host.offer();
        assertThat(host.tasks()).hasSize(8).allMatch(task -> task.state() == TaskState.TASK_DROPPED);

        host.agentDown(host.agentIds().getFirst());
        engine.converge();

        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldBringBackWhatFitsAfterAFault() {
        cluster.run(TOY + ", 'cpus': 1, 'instances': 7");

        host.agentIds().forEach(host::drainAgent);
        host.reactivateAgent(host.agentIds().getFirst());
        engine.converge();

        assertThat(host.live()).hasSize(4);
    }

    @Test
    void shouldStartTogetherAgainAfterAChangeOfEverything() {
        cluster.run(TOY);

        cluster.run(NINE_CPUS);

        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldNotWaitForAddedWorkers() {
        cluster.run(TOY + ", 'cpus': 1, 'scale': {'min': 1, 'max': 50}");

        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @Test
    void shouldLimitTheSizeOfTheLaunchAndStartTheRestAfterIt() {
        host.addAgent("large", 100, 1_000_000, Map.of());
        var files = ", 'config': {'a': '%1$s', 'b': '%1$s', 'c': '%1$s'}".formatted("x".repeat(30_000));
        cluster.put(TOY + ", 'instances': 50" + files);

        host.offer();
        assertThat(host.live().size()).isBetween(10, 50);
        assertThat(host.live().stream()
                        .mapToLong(task -> TaskSize.of(task.info()))
                        .sum())
                .isLessThan(4 << 20);
        engine.converge();

        assertThat(host.live()).hasSize(51);
    }

    @Test
    void shouldStartAnImportedEngineTogetherToo() {
        engine.start("'cpus': 1, 'components': {'worker': {'count': 8}}");

        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldKeepTheNameNodesNamedVolumeUntilAPurge() {
        cluster.run(HADOOP);
        var volume = engine.task("namenode-0").info().volumes().getFirst();
        assertThat(volume.name()).matches("c-namenode-[0-9a-f]{6}");
        assertThat(volume.settings().orElseThrow().snapshotEvery()).isPositive();

        cluster.run(HADOOP + ", 'env': {'ALL': 'restart'}");
        host.request("DELETE", EngineHost.PATH + "/c", "");
        engine.converge();
        cluster.run(HADOOP);
        assertThat(host.volumes().holders()).containsKey(volume.name()).hasSize(3);
        assertThat(engine.field("/state")).isEqualTo("READY");

        host.request("DELETE", EngineHost.PATH + "/c?purge=true", "");
        engine.converge();
        cluster.run(HADOOP);
        assertThat(engine.task("namenode-0").info().volumes().getFirst().name()).isNotEqualTo(volume.name());
    }

    @Test
    void shouldLetADefinitionSetTheSnapshotsOfTheMetadata() {
        cluster.run(HADOOP.replace(
                "'datanode'", "'namenode': {'volumes': {'data': {'size': '2GiB', 'snapshots': '1h'}}}, 'datanode'"));

        assertThat(engine.task("namenode-0").info().volumes()).singleElement().satisfies(volume -> {
            assertThat(volume.sizeMib()).isEqualTo(2048);
            assertThat(volume.settings().orElseThrow().snapshotEvery()).hasHours(1);
        });
    }

    @Test
    void shouldGiveEachInstanceANamedVolumeThatALaterClusterDoesNotFind() {
        var fields = TOY + ", 'instances': 2, 'volumes': {'data': {'size': '16MiB'}}";
        cluster.run(fields);
        var first = host.volumes().holders().keySet();
        assertThat(first).hasSize(3).allMatch(name -> name.matches("c--(head|worker)-[0-9a-f]{6}-[01]"));
        assertThat(host.live()).allSatisfy(task -> {
            assertThat(task.info().resources().persistentVolumes().isEmpty()).isTrue();
            assertThat(task.info().volumes().getFirst().settings().orElseThrow().snapshotEvery())
                    .isPositive();
        });

        host.request("DELETE", EngineHost.PATH + "/c", "");
        engine.converge();
        engine.start("'volume': 16");
        assertThat(host.volumes().holders().keySet()).isEqualTo(first);
        assertThat(host.live()).hasSize(3);

        host.request("DELETE", EngineHost.PATH + "/c?purge=true", "");
        engine.converge();
        cluster.run(fields);
        assertThat(host.volumes().holders()).hasSize(6);
    }
}

package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.link.Capabilities;
import io.moorage.link.ToAgent;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of every master's disk, with the production agents and the bundled frameworks. */
@Tag("simulation")
class RestoreWorldsTest {
    private static final ClusterId ORIGINAL = new ClusterId("11111111-2222-4333-8444-555555555555");
    private static final PluginId SERVICE = new PluginId("service");
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:10Z");
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private final List<TaskId> launched = new ArrayList<>();
    private final List<ToAgent> kills = new ArrayList<>();
    private SimCluster cluster;
    private CronWatch cron;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(2, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldHoldThroughFaultsAndRepeatNoSlotOrTaskId(long seed) {
        // given a backup with running and pending runs, and newer tasks, agents and terms
        start(seed);
        createApp("old");
        var schedule = "'schedule':'R/%s/%s','epsilon':'PT1H',".formatted(FIRST, PERIOD);
        assertThat(cron.create("tick", schedule + "'command':'exit 0 12','concurrent':true,'retries':2"))
                .isEqualTo(204);
        assertThat(cron.create(
                        "pending", schedule + "'command':'exit 0 3','constraints':[['hostname','EQUALS','late']]"))
                .isEqualTo(204);
        var batch = new BatchWatch(cluster);
        assertThat(batch.create("exit 0 15", 30)).isEqualTo(201);
        cron.run(cluster.world().between(PERIOD, PERIOD.multipliedBy(2)));
        var backup = backup();
        var old = running("old.");
        cluster.addAgent(
                        new AgentInfo(
                                "late",
                                "10.0.0.9",
                                5051,
                                Resources.of(4, 1024, 1024),
                                new TreeMap<>(),
                                "sim",
                                Optional.empty(),
                                Capabilities.AGENT),
                        SimHost::asCommandSays)
                .boot();
        createApp("newer");
        for (int term = 0; term < 4; term++) {
            cron.run(PERIOD);
            cluster.master().depose();
        }
        assertThat(cron.ran("pending")).contains(FIRST);

        // when the same backup is restored twice, and processes restart during the hold
        int launchesBefore = launched.size();
        for (int attempt = 0; attempt < 2; attempt++) {
            cluster.masters()
                    .restore(ClusterLineage.successor(ORIGINAL, cluster.world().now()), backup);
            cron.run(cluster.world().between(Duration.ZERO, PERIOD));
            cluster.master().losePower();
            cluster.agents().get(cluster.world().below(3)).kill();
            cron.run(Duration.ofSeconds(80));
            cluster.heal();
            cron.run(PERIOD.multipliedBy(2));
        }

        // then
        assertThat(state().agents()).hasSize(3);
        assertThat(launched).hasSize(launchesBefore);
        assertThat(kills).isEmpty();
        assertThat(running("newer.")).hasSize(2);

        // when
        cluster.master().operate(Command.AllowRestoreEdits::new, () -> {});
        cluster.master()
                .operate(ticket -> new Command.ConfirmRestore(ticket, RestoreHold.confirmationCode(state())), () -> {});
        cron.run(PERIOD);
        cluster.master().depose();
        cron.run(Duration.ofMinutes(2));

        // then
        assertThat(running("old.")).hasSize(2).isEqualTo(old);
        assertThat(running("newer.")).isEmpty();
        assertThat(launched).doesNotHaveDuplicates().noneMatch(id -> id.value().contains(".1.tick."));
        batch.awaitEnd(PERIOD);
        cron.ask("tick", PERIOD);
        cron.checkAll("tick", FIRST, PERIOD, cluster.world().now().minus(PERIOD));
    }

    @Test
    void shouldNotReturnToTheReplacedCluster() {
        // given
        start(1);
        var backup = backup();
        var restored = ClusterLineage.successor(ORIGINAL, cluster.world().now());
        cluster.masters().restore(restored, backup);
        cluster.run(PERIOD);

        // when
        cluster.masters().restore(ORIGINAL, backup);
        cluster.run(PERIOD);

        // then
        assertThat(state().agents()).isEmpty();
        assertThat(cluster.agents())
                .allSatisfy(agent -> assertThat(agent.image().clusterId()).contains(restored));
    }

    /** Without elections, the masters repeat a term that the agents know. With them, they stay below it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void shouldHoldWhenAllMastersReturnToOlderDisks(int elections) {
        // given
        start(elections + 1);
        createApp("old");
        cron.run(PERIOD);
        var rollBack = cluster.masters().snapshotDisks();
        createApp("newer");
        for (int term = 0; term < elections; term++) {
            cluster.master().depose();
            cron.run(PERIOD);
        }
        cron.run(PERIOD.multipliedBy(2));
        var tasks = running("");

        // when
        rollBack.run();
        // The log and the term grow past what the agents have seen.
        for (int term = 0; term < 12; term++) {
            cron.run(PERIOD.multipliedBy(2));
            cluster.master().depose();
        }
        cron.run(PERIOD);

        // then
        assertThat(state().decided().hold().orElseThrow().differences())
                .map(found -> found.description())
                .containsExactly(RestoreHold.AGENT_AHEAD, RestoreHold.AGENT_AHEAD);
        assertThat(state().agents()).isEmpty();

        // when the operator restores what is left
        cluster.masters()
                .restore(ClusterLineage.successor(ORIGINAL, cluster.world().now()), backup());
        cron.run(Duration.ofMinutes(1));

        // then
        assertThat(state().decided().hold().orElseThrow().differences()).isEmpty();
        assertThat(state().agents()).hasSize(2);
        assertThat(running("")).hasSize(4).isEqualTo(tasks);
        assertThat(kills).isEmpty();
    }

    private void start(long seed) {
        cluster = new SimCluster(seed, 2, 3, ORIGINAL)
                .host(SERVICE, new ServiceSchedulerFactory())
                .host(CronWatch.CRON, new CronSchedulerFactory())
                .host(BatchWatch.BATCH, new BatchSchedulerFactory());
        cluster.observe((epoch, turn) -> turn.effects().forEach(this::observe));
        cron = new CronWatch(cluster);
        cluster.boot().run(Duration.ofSeconds(3));
    }

    private void observe(Effect effect) {
        if (effect instanceof Effect.SendToAgent send) {
            switch (send.message()) {
                case ToAgent.Launch launch -> launch.tasks().forEach(task -> launched.add(task.taskId()));
                case ToAgent.Kill kill -> kills.add(kill);
                case ToAgent.ShutdownFramework shutdown -> kills.add(shutdown);
                default -> {}
            }
        }
    }

    private ClusterState state() {
        return cluster.master().released().orElseThrow();
    }

    private List<byte[]> backup() {
        return BackupCommands.of(state(), cluster.world().now(), new CountingCodec(cluster.world(), change -> false))
                .toList();
    }

    private void createApp(String id) {
        var app = "{\"id\":\"%s\",\"cmd\":\"run\",\"cpus\":0.1,\"mem\":16,\"instances\":2}".formatted(id);
        assertThat(Http.send(cluster, SERVICE, "POST", "/v2/apps", app).status())
                .isEqualTo(201);
    }

    private List<String> running(String prefix) {
        return cluster.agents().stream()
                .flatMap(agent -> agent.runningTasks().stream())
                .map(config -> config.task().taskId().value())
                .filter(id -> id.startsWith(prefix))
                .sorted()
                .toList();
    }
}

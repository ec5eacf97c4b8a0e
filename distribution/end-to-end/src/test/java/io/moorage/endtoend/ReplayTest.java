package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endtoend.ReplayedCluster.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master and agents answer what frameworks and operators of a real Mesos asked, as that did, but for the listed differences. */
@Tag("system")
class ReplayTest {
    /** A framework of that scenario runs while operators ask; what ends it comes last. */
    private static final String BACKGROUND = "operator-00-background";

    private static final int BEFORE_OPERATORS = 10;

    /** The teardown of that framework, and what is seen of it then. */
    private static final int AFTER_TEARDOWN = 3;

    private static final List<Scenario> BEFORE = Stream.of(
                    "scheduler-01-subscribe",
                    "scheduler-02-launch-finish",
                    "scheduler-03-kill",
                    "scheduler-03b-kill-plain-framework",
                    "scheduler-04-decline-revive-suppress",
                    "scheduler-08-failover",
                    "scheduler-09-errors",
                    "scheduler-11-task-errors",
                    "scheduler-11b-task-errors-not-partition-aware",
                    "scheduler-13-protobuf")
            .map(name -> new Scenario(name, List.of(Kind.BIG), Map.of()))
            .toList();

    private static final List<Scenario> AFTER = List.of(
            new Scenario("kill-policy-01", List.of(Kind.BIG), Map.of()),
            new Scenario("max-completion-time-01", List.of(Kind.BIG), Map.of()),
            new Scenario("health-01-command-executor", List.of(Kind.BIG), Map.of()),
            new Scenario("health-02-checks", List.of(Kind.BIG), Map.of()),
            new Scenario(
                    "unreachable-01-ping-timeout",
                    List.of(Kind.BIG),
                    Map.of(23, cluster -> cluster.loseAgent(Kind.BIG), 49, cluster -> cluster.returnAgent(Kind.BIG))),
            new Scenario(
                    "master-restart-01",
                    List.of(Kind.BIG),
                    Map.of(14, cluster -> cluster.restartMaster(Kind.BIG), 32, cluster -> cluster.wakeAgent(Kind.BIG))),
            new Scenario("drain-01-drain", List.of(Kind.BIG, Kind.ALSO_BIG), Map.of()),
            // It leaves a reservation behind.
            new Scenario("scheduler-06-reserve-create", List.of(Kind.ALSO_BIG), Map.of()),
            new Scenario("volumes-01-grow-shrink-shared", List.of(Kind.ALSO_BIG), Map.of()),
            new Scenario("two-agents-01-accept", List.of(Kind.OF_RACK_1, Kind.OF_RACK_2), Map.of()),
            // It leaves its first agent gone for good.
            new Scenario(
                    "deactivate-01",
                    List.of(Kind.BIG, Kind.ALSO_BIG),
                    Map.of(18, cluster -> cluster.restartAgent(Kind.BIG))),
            new Scenario("min-allocatable-01", List.of(Kind.OF_RACK_2, Kind.OF_RACK_1), Map.of()),
            // It leaves guarantees behind.
            new Scenario("quota-01-limits", List.of(Kind.OF_RACK_2, Kind.OF_RACK_1), Map.of()));

    /**
     * One recording.
     *
     * @param agents that the recorded master had
     * @param faults by the number of the request before which they happen
     */
    private record Scenario(String name, List<Kind> agents, Map<Integer, Consumer<ReplayedCluster>> faults) {
        void replay(ReplayedCluster cluster, Differences differences) {
            cluster.have(agents);
            try (var replay = new Replay(cluster, differences)) {
                replay.run(Recording.read(name).exchanges(), faults);
                replay.compareStreams();
            }
        }
    }

    @Test
    void shouldSubscribeAndLaunchAsMesosDid(@TempDir Path home) throws IOException {
        // given
        var differences = new Differences();
        try (var cluster = new ReplayedCluster(home)) {
            // when
            Stream.of("scheduler-02-launch-finish", "scheduler-13-protobuf")
                    .forEach(name -> new Scenario(name, List.of(Kind.BIG), Map.of()).replay(cluster, differences));
        }

        // then
        assertThat(differences.unlisted()).isEmpty();
    }

    @Test
    @Tag("full")
    @Tag("replay")
    void shouldAnswerAsMesosDid(@TempDir Path home) throws IOException {
        // given
        var differences = new Differences();
        try (var cluster = new ReplayedCluster(home)) {
            // when
            BEFORE.forEach(scenario -> scenario.replay(cluster, differences));
            replayOperators(cluster, differences);
            AFTER.forEach(scenario -> scenario.replay(cluster, differences));
        }

        // then
        assertThat(differences.problems()).isEmpty();
    }

    private static void replayOperators(ReplayedCluster cluster, Differences differences) {
        cluster.have(List.of(Kind.BIG));
        try (var replay = new Replay(cluster, differences)) {
            var background = Recording.read(BACKGROUND).exchanges();
            var operators = Recording.read("operator-01-master-gets").exchanges();
            int end = operators.size() - AFTER_TEARDOWN;
            replay.run(background.subList(0, BEFORE_OPERATORS));
            replay.run(operators.subList(0, end));
            replay.run(Recording.read("classic-01-master").exchanges());
            replay.run(background.subList(BEFORE_OPERATORS, background.size()));
            replay.run(operators.subList(end, operators.size()));
            replay.compareStreams();
        }
    }
}

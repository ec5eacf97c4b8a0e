package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.engine.change.DurableChange.RoleQuotaSet;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedAppliers;
import io.moorage.engine.turn.Turn;
import io.moorage.simulation.DemandScheduler.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePMap;

/** An engine that fills 4 CPUs is asked to release one. Each test changes one fact of that run, which an invariant must notice. */
class SharingInvariantsTest {
    private static final List<Seen> RUN = run();

    private record Seen(Turn turn, SharingStatus sharing) {}

    private static List<Seen> run() {
        var seen = new ArrayList<Seen>();
        var cluster = SimCluster.sharingFairly(1, 1, 1)
                .keepRunning(DemandScheduler.of("engine", "engine", 0.5, "run", Trait.SILENT))
                .keepRunning(DemandScheduler.of("job", "job", 1, "run"));
        cluster.observe(
                (epoch, turn) -> seen.add(new Seen(turn, cluster.master().sharing())));
        cluster.boot().run(Duration.ofSeconds(3));
        cluster.want("engine", 8);
        cluster.runUntil("the engine has grown", Duration.ofMinutes(1), () -> cluster.running("engine") == 8);
        cluster.want("job", 1);
        cluster.run(Duration.ofSeconds(5));
        return seen;
    }

    @Test
    void shouldSeeNothingInTheUnchangedRun() {
        assertThat(RUN.getLast().sharing().counts().tasksAskedToRelease()).isEqualTo(2);
        assertThat(remedies(turn -> turn, sharing -> sharing)).isEmpty();
        assertThat(holds(sharing -> sharing)).isEmpty();
    }

    @Test
    void shouldSeeAStopAfterWhichTheWorkDoesNotFit() {
        assertThat(remedies(turn -> turn, demanding(Shape.of(Resources.of(1.5, 1, 0), 1))))
                .get()
                .asString()
                .startsWith("I21");
        assertThat(remedies(turn -> turn, demanding(Shape.of(Resources.of(1, 1, 0), 2))))
                .get()
                .asString()
                .startsWith("I21");
    }

    @Test
    void shouldSeeAStopForWorkBeyondItsLimit() {
        assertThat(remedies(quota("job", 0, 0.5), sharing -> sharing))
                .get()
                .asString()
                .startsWith("I21");
    }

    @Test
    void shouldSeeAStopThatBreaksAGuarantee() {
        assertThat(remedies(quota("engine", 3, 4), sharing -> sharing)).isEmpty();
        assertThat(remedies(quota("engine", 3.5, 4), sharing -> sharing))
                .get()
                .asString()
                .startsWith("I22");
    }

    @Test
    void shouldSeeAHoldWithoutDemand() {
        assertThat(holds(sharing ->
                        new SharingStatus(HashTreePMap.empty(), Map.of(), sharing.holds(), sharing.counts(), Map.of())))
                .get()
                .asString()
                .endsWith("its demand has ended.");
    }

    @Test
    void shouldSeeResourcesThatAreWithheldWithoutAHold() {
        assertThat(holds(sharing ->
                        new SharingStatus(sharing.demands(), Map.of(), List.of(), sharing.counts(), Map.of())))
                .get()
                .asString()
                .endsWith("withholds more than its holds need.");
    }

    @Test
    void shouldSeeAReplacementHoldThatNeverExpires() {
        var hold = RUN.getLast().sharing().holds().getFirst();
        var forever = new Hold(hold.agentId(), hold.frameworkId(), hold.role(), "t", true, hold.resources(), List.of());

        assertThat(holds(sharing ->
                        new SharingStatus(sharing.demands(), Map.of(), List.of(forever), sharing.counts(), Map.of())))
                .get()
                .asString()
                .endsWith("its time is up.");
    }

    private static Optional<String> remedies(UnaryOperator<Turn> turns, UnaryOperator<SharingStatus> statuses) {
        var invariant = new RemedyInvariant();
        return RUN.stream()
                .flatMap(seen -> invariant.brokenBy(turns.apply(seen.turn()), statuses.apply(seen.sharing())).stream())
                .findFirst();
    }

    /** Judges the last state as if it lasted for a minute. */
    private static Optional<String> holds(UnaryOperator<SharingStatus> statuses) {
        var invariant = new HoldInvariant();
        RUN.forEach(seen -> invariant.follow(seen.turn()));
        var last = RUN.getLast();
        Optional<String> problem = Optional.empty();
        for (int second = 0; second < 60 && problem.isEmpty(); second++) {
            problem = invariant.brokenBy(
                    last.turn().after(), statuses.apply(last.sharing()), Instant.ofEpochSecond(second));
        }
        return problem;
    }

    private static UnaryOperator<SharingStatus> demanding(Shape shape) {
        var gang = Demand.gang("job", new Role("job"), List.of(shape), Instant.EPOCH);
        return sharing -> new SharingStatus(
                HashTreePMap.singleton(new FrameworkId("other"), HashTreePMap.singleton("job", gang)),
                Map.of(),
                List.of(),
                sharing.counts(),
                Map.of());
    }

    private static UnaryOperator<Turn> quota(String role, double guaranteed, double limit) {
        var change = new RoleQuotaSet(new Role(role), new Quota(cpus(guaranteed), cpus(limit)));
        return turn -> new Turn(
                turn.number(),
                turn.changes(),
                turn.effects(),
                new ClusterState(
                        DecidedAppliers.apply(turn.after().decided(), change),
                        turn.after().live()));
    }

    private static SortedMap<String, Scalar> cpus(double amount) {
        return new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(amount)));
    }
}

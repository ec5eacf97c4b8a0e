package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.change.LiveChange.OfferEnded;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.TaskUpdated;
import io.moorage.engine.change.LiveChange.TasksLaunched;
import io.moorage.engine.change.Preemption;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedAppliers;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.turn.Turn;
import io.moorage.simulation.DemandScheduler.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The task of a service terminates, and then its resources are offered on an agent that is held for a starved role. */
class ReplacementPlacesTest {
    private static final Role STARVED = new Role("starved");
    private static final ClusterState RUNNING = runService();
    private static final LiveTask TASK =
            RUNNING.agents().iterator().next().tasks().values().iterator().next();
    private static final Claimant SERVICE = new Claimant(TASK.key().frameworkId(), TASK.role());
    private static final Optional<String> VIOLATION =
            Optional.of("I14: agent '%s' is held for role 'starved' but was offered to role 'web'."
                    .formatted(TASK.agentId().value()));

    private final PreemptionInvariant invariant = new PreemptionInvariant(SimCluster.PREEMPT_AFTER);
    private ClusterState state = RUNNING;
    private Instant now = Instant.EPOCH;
    private Duration commitTime = Duration.ZERO;
    private long offers;

    private static ClusterState runService() {
        var cluster =
                new SimCluster(1, 1).keepRunning(DemandScheduler.of("service", "web", 0.5, "run", Trait.REPLACED));
        cluster.boot().run(Duration.ofSeconds(3));
        cluster.want("service", 1);
        cluster.run(Duration.ofSeconds(10));
        return cluster.master().released().orElseThrow();
    }

    @Test
    void shouldAllowAnOfferUntilTheHoldExpires() {
        terminate();
        now = now.plus(DemandScheduler.HOLD).minusMillis(1);

        assertThat(offer()).isEmpty();
    }

    @Test
    void shouldRejectAnOfferOnceTheHoldHasExpired() {
        terminate();
        now = now.plus(DemandScheduler.HOLD);

        assertThat(offer()).isEqualTo(VIOLATION);
    }

    @Test
    void shouldAllowATimelyOfferThatASlowCommitReleasesLate() {
        terminate();
        commitTime = DemandScheduler.HOLD.multipliedBy(2);

        assertThat(offer()).isEmpty();
    }

    @Test
    void shouldRejectASecondOfferWhileTheFirstIsOutstanding() {
        terminate();

        assertThat(offer()).isEmpty();
        assertThat(offer()).isEqualTo(VIOLATION);
    }

    @Test
    void shouldAllowAnotherOfferAfterADeclineButNotAfterALaunch() {
        terminate();
        assertThat(offer()).isEmpty();

        assertThat(release(endOfLastOffer())).isEmpty();
        assertThat(offer()).isEmpty();

        var launch = new TasksLaunched(
                SERVICE.frameworkId(),
                TASK.role(),
                TASK.agentId(),
                List.of(TASK.info()),
                TASK.info().resources());
        assertThat(release(endOfLastOffer(), launch)).isEmpty();
        assertThat(offer()).isEqualTo(VIOLATION);
    }

    @Test
    void shouldRejectALargerOfferAndAnOfferToAnotherFramework() {
        terminate();

        assertThat(offer(SERVICE, Resources.of(1, 64, 0))).isEqualTo(VIOLATION);
        assertThat(offer(
                        new Claimant(new FrameworkId("other"), TASK.role()),
                        TASK.info().resources()))
                .isEqualTo(VIOLATION);
    }

    @Test
    void shouldRejectAnOfferOfThePreemptedTasksResources() {
        var preemption = new Preemption(STARVED, "Preempted.");
        var kill = new KillIntended(TASK.key(), Optional.of(TASK.agentId()), Optional.empty(), Optional.of(preemption));
        state = new ClusterState(DecidedAppliers.apply(state.decided(), kill), state.live());
        terminate();

        assertThat(offer()).isEqualTo(VIOLATION);
    }

    private void terminate() {
        assertThat(release()).isEmpty(); // The invariant looks the task up in the state of the previous turn.
        assertThat(release(new TaskUpdated(TASK.key(), TASK.agentId(), TaskState.TASK_KILLED, Optional.empty())))
                .isEmpty();
    }

    private Optional<String> offer() {
        return offer(SERVICE, TASK.info().resources());
    }

    private Optional<String> offer(Claimant claimant, Resources resources) {
        var column = new ClaimantOffers(claimant, List.of(TASK.agentId()), List.of(resources));
        return release(new AgentNominated(TASK.agentId(), STARVED), new OffersMade(++offers, now, List.of(column)));
    }

    private OfferEnded endOfLastOffer() {
        return new OfferEnded(state.live().offers().idOf(offers), Optional.empty());
    }

    private Optional<String> release(Change... changes) {
        return invariant.brokenBy(
                new Turn(1, List.of(changes), List.of(), state), now.plus(commitTime), now, kill -> now);
    }
}

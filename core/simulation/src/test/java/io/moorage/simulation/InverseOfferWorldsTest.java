package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.FrameworkId;
import io.moorage.api.InverseOfferStatus;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.InverseStanding;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Frameworks are asked to leave agents of which maintenance is planned (I15), whatever dies, and whatever they say. */
class InverseOfferWorldsTest {
    private static final int TASKS = 8;

    private final SimCluster cluster = new SimCluster(21, 3)
            .keepRunning("steady", "run")
            .keepRunning("other", "run")
            .withAgentOperator()
            .withFollower();
    private final MaintenanceOperator operator =
            cluster.agentOperator().orElseThrow().maintenance();
    private final Set<InverseOfferStatus> said = EnumSet.noneOf(InverseOfferStatus.class);

    private void live() {
        cluster.boot();
        cluster.run(Duration.ofSeconds(3));
        cluster.want("steady", TASKS);
        cluster.want("other", TASKS);
        cluster.runUntil(
                "all run",
                Duration.ofMinutes(1),
                () -> cluster.running("steady") + cluster.running("other") == 2 * TASKS);
    }

    /** Everybody is asked, answers at random or not at all, and is asked again; then something else is planned. */
    private void plan() {
        for (int round = 0; round < 6 || (round < 60 && said.size() < InverseOfferStatus.values().length); round++) {
            operator.schedule(List.of(cluster.agents().get(round % 3)), Duration.ofHours(1));
            cluster.run(Duration.ofSeconds(60));
            listen();
        }
    }

    private void listen() {
        cluster.master().released().stream()
                .flatMap(state -> state.live().inverseOffers().all().stream())
                .map(InverseStanding::status)
                .forEach(said::add);
    }

    @Test
    void shouldAskWhoeverIsThereWhateverDies() {
        // given
        live();

        // when
        plan();
        for (int round = 0; round < 10; round++) {
            operator.schedule(List.of(cluster.agents().get(round % 3)), Duration.ofHours(1));
            cluster.run(Duration.ofMillis(500 + 1130L * round));
            if (round % 3 != 0) {
                cluster.master().kill();
            }
            if (round % 3 != 1) {
                cluster.agents().get((round + 1) % 3).kill();
            }
            cluster.run(Duration.ofMillis(300));
            cluster.heal();
            cluster.run(Duration.ofSeconds(20));
            listen();
        }
        operator.undo();

        // then
        cluster.converge(Duration.ofMinutes(30));
        cluster.runUntil("the follower has caught up with the leader", Duration.ofMinutes(1), cluster::followed);
        assertThat(said).containsExactlyInAnyOrder(InverseOfferStatus.values());
        assertThat(cluster.master()
                        .released()
                        .orElseThrow()
                        .live()
                        .inverseOffers()
                        .all())
                .isEmpty();
    }

    @Test
    void shouldExpectNoRescindsAfterATeardown() {
        // given
        live();
        operator.schedule(cluster.agents(), Duration.ofHours(1));
        cluster.runUntil(
                "an inverse offer is outstanding",
                Duration.ofMinutes(1),
                () -> !askedToLeave().isEmpty());
        var framework = askedToLeave().getFirst();

        // when: its scheduler keeps running, as it does for a moment when its plugin is removed
        cluster.master().operate(ticket -> new Command.TearDownFramework(ticket, framework), () -> {});
        cluster.run(Duration.ofSeconds(5));

        // then
        assertThat(askedToLeave()).doesNotContain(framework);
    }

    private List<FrameworkId> askedToLeave() {
        return cluster.master().released().orElseThrow().live().inverseOffers().all().stream()
                .filter(standing -> standing.outstanding().isPresent())
                .map(InverseStanding::frameworkId)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "RESCINDS_NO_INVERSE_OFFER, holds the inverse offers",
        "ASKS_TO_LEAVE_TWICE, was sent twice",
        "ASKS_TO_LEAVE_ONCE, holds the inverse offers"
    })
    void shouldSeeAMasterThatTellsSchedulersWrongly(Bug bug, String sentence) {
        // given
        cluster.seed(bug);
        live();

        // when, then
        assertThatThrownBy(this::plan)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("I15: ")
                .hasMessageContaining(sentence);
    }
}

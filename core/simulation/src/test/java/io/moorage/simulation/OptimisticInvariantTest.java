package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.OfferTerms;
import io.moorage.api.OfferTerms.Holding;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.engine.change.DurableChange.RoleQuotaSet;
import io.moorage.engine.change.LiveChange.FilterSet;
import io.moorage.engine.change.LiveChange.FrameworkUpdated;
import io.moorage.engine.change.LiveChange.OfferEnded;
import io.moorage.engine.change.LiveChange.OffersLeft;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.effect.Effect.SendOffers;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedAppliers;
import io.moorage.engine.state.LiveAppliers;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** That I16 sees what is wrong with optimistic offers: turns of worlds in which nothing is, made wrong. */
class OptimisticInvariantTest {
    private final List<Turn> turns = new ArrayList<>();

    @BeforeEach
    void live() {
        for (long seed = 0; seed < 6; seed++) {
            var cluster = new SimCluster(seed, 2).withOptimists();
            cluster.master().observe((epoch, turn) -> turns.add(turn));
            cluster.boot();
            cluster.run(Duration.ofSeconds(3));
            cluster.want("eager", 2);
            cluster.want("keen", 2);
            cluster.run(Duration.ofSeconds(60));
        }
    }

    @Test
    void shouldSeeNothingWhereOffersAreShared() {
        assertThat(turns)
                .anySatisfy(turn -> assertThat(turn.after().live().offers().all())
                        .anySatisfy(offer -> assertThat(offer.sharers()).isNotEmpty()));
        assertThat(turns).anySatisfy(turn -> assertThat(turn.changes()).hasAtLeastOneElementOfType(OfferEnded.class));
        assertThat(turns)
                .anySatisfy(turn -> assertThat(turn.changes()).hasAtLeastOneElementOfType(OffersShared.class))
                .anySatisfy(turn -> assertThat(turn.changes()).hasAtLeastOneElementOfType(OffersLeft.class));
        assertThat(judged(turn -> turn)).isEmpty();
    }

    @Test
    void shouldSeeAnOfferOfWhichASharerDoesNotHear() {
        // when: whoever comes to share what others have is not told
        var broken = judged(turn -> turn.changes().stream().noneMatch(OffersShared.class::isInstance)
                ? turn
                : new Turn(
                        turn.number(),
                        turn.changes(),
                        turn.effects().stream()
                                .filter(effect -> !(effect instanceof SendOffers))
                                .toList(),
                        turn.after()));

        // then
        assertThat(broken)
                .hasValueSatisfying(
                        sentence -> assertThat(sentence).startsWith("I16: ").endsWith("which did not receive it."));
    }

    @Test
    void shouldSeeASharerThatLosesAnOfferInSilence() {
        // when: what it declined is lost without its doing
        var broken = judged(turn -> turn.changes().stream().noneMatch(OffersLeft.class::isInstance)
                ? turn
                : new Turn(
                        turn.number(),
                        turn.changes().stream()
                                .filter(change -> !(change instanceof FilterSet))
                                .toList(),
                        turn.effects(),
                        turn.after()));

        // then
        assertThat(broken)
                .hasValueSatisfying(
                        sentence -> assertThat(sentence).startsWith("I16: ").endsWith("which was not notified."));
    }

    @Test
    void shouldSeeAForgottenRescind() {
        // when
        var broken = judged(turn -> new Turn(
                turn.number(),
                turn.changes(),
                turn.effects().stream()
                        .filter(effect -> !(effect instanceof SendToFramework sent && sent.event() instanceof Rescind))
                        .toList(),
                turn.after()));

        // then
        assertThat(broken)
                .hasValueSatisfying(sentence -> assertThat(sentence)
                        .startsWith("I16: ")
                        .endsWith("ended, but not every framework sharing it was notified."));
    }

    @Test
    void shouldSeeAnExclusiveFrameworkThatHoldsWhatOthersHold() {
        // when
        var broken = judged(turn ->
                new Turn(turn.number(), turn.changes(), turn.effects(), allOf(turn.after(), Holding.EXCLUSIVE)));

        // then
        assertThat(broken)
                .hasValueSatisfying(
                        sentence -> assertThat(sentence).startsWith("I16: ").endsWith("which is not eligible for it."));
    }

    @Test
    void shouldSeeARaceInWhichAQuotaDependsOnWhoIsFaster() {
        // given
        var limit = new RoleQuotaSet(
                new Role("race"), new Quota(new TreeMap<>(), new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(99)))));

        // when
        var broken = judged(turn -> new Turn(
                turn.number(),
                turn.changes(),
                turn.effects(),
                new ClusterState(
                        DecidedAppliers.apply(turn.after().decided(), limit),
                        turn.after().live())));

        // then
        assertThat(broken)
                .hasValueSatisfying(
                        sentence -> assertThat(sentence).startsWith("I16: ").endsWith("which is not eligible for it."));
    }

    private Optional<String> judged(UnaryOperator<Turn> made) {
        var invariant = new OptimisticInvariant();
        return turns.stream()
                .map(made)
                .flatMap(turn -> invariant.brokenBy(turn).stream())
                .findFirst();
    }

    private static ClusterState allOf(ClusterState state, Holding holding) {
        var changed = state;
        for (var framework : state.live().frameworks().values()) {
            var terms = framework.info().roles().stream()
                    .collect(Collectors.toMap(role -> role, role -> OfferTerms.NONE.with(holding)));
            var info = framework.info().with(terms);
            changed = new ClusterState(
                    changed.decided(),
                    LiveAppliers.apply(changed.decided(), changed.live(), new FrameworkUpdated(framework.id(), info)));
        }
        return changed;
    }
}

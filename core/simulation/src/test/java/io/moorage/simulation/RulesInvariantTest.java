package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Attribute;
import io.moorage.api.OfferConstraints.Constraint;
import io.moorage.api.OfferConstraints.Exists;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.LiveChange.FrameworkUpdated;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAppliers;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** That I13 sees offers which stand against rules: turns that were made under other rules are judged by these. */
class RulesInvariantTest {
    private final List<Turn> turns = new ArrayList<>();

    @BeforeEach
    void live() {
        var cluster = new SimCluster(5, 2).withChoosy();
        cluster.master().observe((epoch, turn) -> turns.add(turn));
        cluster.boot();
        cluster.run(Duration.ofSeconds(3));
        cluster.want("far", 2);
        for (int count = 1; count <= 12; count++) {
            cluster.want("picky", count % 4);
            cluster.run(Duration.ofSeconds(5));
        }
    }

    @Test
    void shouldSeeNothingWhereRulesAreKept() {
        assertThat(judged(info -> info)).isEmpty();
        assertThat(turns)
                .anySatisfy(turn -> assertThat(turn.changes()).hasAtLeastOneElementOfType(FrameworkUpdated.class));
    }

    @Test
    void shouldSeeAnOfferOfAnotherRegion() {
        // when
        var broken = judged(
                info -> new FrameworkInfo(info.name(), "", info.roles(), info.failoverTimeout(), Set.of(), "", ""));

        // then
        assertThat(broken).contains("I13: 'host2' is offered to 'far' against the rule 'region'.");
    }

    @Test
    void shouldSeeAnOfferOfGpus() {
        // given
        var aware = Set.of(FrameworkCapability.REGION_AWARE);

        // when
        var broken =
                judged(info -> new FrameworkInfo(info.name(), "", info.roles(), info.failoverTimeout(), aware, "", ""));

        // then
        assertThat(broken).contains("I13: 'host2' is offered to 'far' against the rule 'gpus'.");
    }

    @Test
    void shouldSeeAnOfferThatItsFrameworkDoesNotWant() {
        // given
        var racks = OfferConstraints.all(new Constraint(new Attribute("rack"), new Exists()));

        // when
        var broken = judged(info -> info.with(Map.of(Role.DEFAULT, OfferTerms.NONE.with(racks))));

        // then
        assertThat(broken)
                .hasValueSatisfying(sentence -> assertThat(sentence).endsWith("against the rule 'offer constraints'."));
    }

    @Test
    void shouldSeeASharedVolumeThatIsOfferedToWhoKnowsOfNone() {
        // given
        turns.clear();
        var cluster = new SimCluster(5, 2).shareVolumes(Duration.ofMinutes(5));
        cluster.master().observe((epoch, turn) -> turns.add(turn));
        cluster.boot();
        cluster.run(Duration.ofMinutes(2));

        // when
        assertThat(judged(info -> info)).isEmpty();
        var broken = judged(
                info -> new FrameworkInfo(info.name(), "", info.roles(), info.failoverTimeout(), Set.of(), "", ""));

        // then
        assertThat(broken)
                .hasValueSatisfying(sentence ->
                        assertThat(sentence).endsWith("lacks the capability for revocable or shared resources."));
    }

    @Test
    void shouldSeeASliceOfAnotherSize() {
        // given
        var small = OfferSlice.of(Resources.of(0.1, 32, 0), 5);

        // when, then
        assertThat(judged(info -> info.with(Map.of(Role.DEFAULT, OfferTerms.NONE.with(small)))))
                .hasValueSatisfying(
                        sentence -> assertThat(sentence).startsWith("I13: ").contains(" wants OfferSlice"));
    }

    /** As if every framework had said something else of itself. */
    private Optional<String> judged(UnaryOperator<FrameworkInfo> others) {
        var invariant = new RulesInvariant(OfferRules.of(SimCluster.ALLOCATION));
        return turns.stream()
                .map(turn -> with(turn.after(), others))
                .flatMap(
                        state -> invariant.brokenBy(state, state.live().offers().all()).stream())
                .findFirst();
    }

    private static ClusterState with(ClusterState state, UnaryOperator<FrameworkInfo> others) {
        var changed = state;
        for (var framework : state.live().frameworks().values()) {
            changed = new ClusterState(
                    changed.decided(),
                    LiveAppliers.apply(
                            changed.decided(),
                            changed.live(),
                            new FrameworkUpdated(framework.id(), others.apply(framework.info()))));
        }
        return changed;
    }
}

package io.moorage.engine.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.allocation.SlowAllocation.Grant;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Holds the offers of a scene against those that the slow allocation names. */
final class SlowWatch {
    /** Starts the message of a failed comparison of offers. AssertJ puts a description in brackets. */
    static final String MISMATCH = "[offers as in the slow allocation";

    private static final String RULE = MISMATCH.substring(1);

    private final Scene scene;
    private final String about;
    private final SlowAllocation slow;
    private ClusterState before;
    private long offers;
    private long shared;
    private long joined;

    SlowWatch(Scene scene, String about) {
        this.scene = scene;
        this.about = about;
        before = scene.state();
        slow = new SlowAllocation(scene.allocation());
        scene.observe(released -> follow(released.turn()));
    }

    private void follow(Turn turn) {
        for (var change : turn.changes()) {
            if (change instanceof OffersMade made) {
                assertThat(grants(made))
                        .as("%s: %s, turn %d", RULE, about, turn.number())
                        .containsExactlyInAnyOrderElementsOf(slow.plan(before));
                offers += made.size();
                made.columns().forEach(column -> sharers(column, turn));
            }
            joined += change instanceof OffersShared ? 1 : 0;
            slow.follow(change, turn.after());
        }
        before = turn.after();
    }

    private void sharers(ClaimantOffers column, Turn turn) {
        for (var grant : grants(column)) {
            assertThat(column.sharers())
                    .as("%s, turn %d, who shares %s", about, turn.number(), grant)
                    .containsExactlyInAnyOrderElementsOf(slow.sharers(before, grant));
            shared += column.sharers().isEmpty() ? 0 : 1;
        }
    }

    private static List<Grant> grants(OffersMade made) {
        var grants = new ArrayList<Grant>();
        made.columns().forEach(column -> grants.addAll(grants(column)));
        return grants;
    }

    private static List<Grant> grants(ClaimantOffers column) {
        return IntStream.range(0, column.size())
                .mapToObj(row -> new Grant(
                        column.agents().get(row),
                        column.claimant(),
                        column.resources().get(row)))
                .toList();
    }

    void nothingIsLeftOut() {
        var state = scene.state();
        assertThat(slow.plan(state)).as("%s: %s, left out", RULE, about).isEmpty();
        assertThat(slow.leftToSilent(state)).as("%s: %s, left out", RULE, about).isEmpty();
        for (var offer : state.live().offers().all()) {
            var holder = new Claimant(offer.frameworkId(), offer.role());
            assertThat(offer.offeredTo())
                    .as("%s, who may accept %s", about, offer)
                    .doesNotHaveDuplicates()
                    .containsAll(slow.sharers(state, new Grant(offer.agentId(), holder, offer.resources())).stream()
                            .map(Claimant::frameworkId)
                            .toList());
        }
    }

    long offers() {
        return offers;
    }

    /** How often somebody came to share offers that were out already. */
    long joined() {
        return joined;
    }

    /** How many of them somebody else may accept as well. */
    long shared() {
        return shared;
    }
}

package io.moorage.engine.explain;

import io.moorage.engine.allocation.ClaimantReview;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveFramework;
import java.util.Arrays;
import java.util.Optional;

/** Reasons why a claimant is asked about no agent at all, in the order in which they are looked at. */
enum ClaimantRule {
    FRAMEWORK_NOT_CONNECTED("framework-not-connected", "framework '%s' has no connected scheduler") {
        @Override
        boolean saysNo(Optional<LiveFramework> framework, ClaimantReview review) {
            return framework.filter(LiveFramework::connected).isEmpty();
        }

        @Override
        Advice advice(Claimant claimant) {
            return new Advice.Connect(claimant.frameworkId());
        }
    },
    NOT_SUBSCRIBED("role-not-subscribed", "framework '%s' is not subscribed to role '%s'") {
        @Override
        boolean saysNo(Optional<LiveFramework> framework, ClaimantReview review) {
            return framework
                    .filter(known ->
                            known.info().roles().contains(review.claimant().role()))
                    .isEmpty();
        }

        @Override
        Advice advice(Claimant claimant) {
            return new Advice.Subscribe(claimant.frameworkId(), claimant.role());
        }
    },
    SILENT(
            "offers-unanswered",
            "framework '%s' let offers for role '%s' time out: other frameworks go first until it responds to an offer or revives offers") {
        @Override
        boolean saysNo(Optional<LiveFramework> framework, ClaimantReview review) {
            return review.silent();
        }

        @Override
        Advice advice(Claimant claimant) {
            return new Advice.Revive(claimant.frameworkId(), claimant.role());
        }
    },
    SUPPRESSED("suppressed", "framework '%s' has suppressed offers for role '%s'") {
        @Override
        boolean saysNo(Optional<LiveFramework> framework, ClaimantReview review) {
            return !review.wants();
        }

        @Override
        Advice advice(Claimant claimant) {
            return new Advice.Revive(claimant.frameworkId(), claimant.role());
        }
    };

    private final String title;
    private final String text;

    ClaimantRule(String title, String text) {
        this.title = title;
        this.text = text;
    }

    static Optional<ClaimantRule> firstThatSaysNo(ClusterState state, ClaimantReview review) {
        var framework = state.live().framework(review.claimant().frameworkId());
        return Arrays.stream(values())
                .filter(rule -> rule.saysNo(framework, review))
                .findFirst();
    }

    abstract boolean saysNo(Optional<LiveFramework> framework, ClaimantReview review);

    abstract Advice advice(Claimant claimant);

    /** As readers of the API know it. */
    String title() {
        return title;
    }

    String sentence(Claimant claimant) {
        return text.formatted(claimant.frameworkId().value(), claimant.role().value());
    }
}

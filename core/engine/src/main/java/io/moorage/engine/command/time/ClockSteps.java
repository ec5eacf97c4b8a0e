package io.moorage.engine.command.time;

import io.moorage.engine.change.DurableChange.AgentDrainStarted;
import io.moorage.engine.change.LiveChange.FiltersExpired;
import io.moorage.engine.change.LiveChange.InverseOfferAnswered;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
import java.time.Duration;
import java.time.Instant;

/** Corrects the times in the state that are compared with the clock, after the clock was stepped. */
final class ClockSteps {
    /** Longer than any filter. */
    private static final Duration FILTER_HORIZON = Duration.ofDays(2 * 365);

    private ClockSteps() {}

    static void correct(View view, Result.Draft draft, Duration step, Instant now) {
        // As in a failover, filters end. The frameworks decline again.
        var horizon = now.plus(step.abs()).plus(FILTER_HORIZON);
        for (var framework : view.decided().frameworks().values()) {
            if (view.live().framework(framework.id()).isPresent()) {
                draft.change(new FiltersExpired(framework.id(), horizon));
            }
        }
        for (var agent : view.decided().agents().values()) {
            shiftDrain(draft, agent, step);
            for (var asked : view.live().inverseOffers().of(agent.id())) {
                asked.againAt()
                        .ifPresent(again -> draft.change(new InverseOfferAnswered(
                                asked.agentId(),
                                asked.frameworkId(),
                                asked.status(),
                                asked.statusAt().plus(step),
                                again.plus(step))));
            }
        }
    }

    /** Restarts the drains that began in the future by this leader's clock. */
    static void restartFutureDrains(View view, Result.Draft draft, Instant now) {
        for (var agent : view.decided().agents().values()) {
            agent.drain()
                    .filter(drain -> drain.since().isAfter(now))
                    .ifPresent(drain -> shiftDrain(draft, agent, Duration.between(drain.since(), now)));
        }
    }

    private static void shiftDrain(Result.Draft draft, AdmittedAgent agent, Duration step) {
        if (agent.moveUntil().isPresent()) {
            var drain = agent.drain().orElseThrow();
            draft.change(new AgentDrainStarted(
                    agent.id(),
                    drain.config(),
                    drain.since().plus(step),
                    agent.moveUntil().map(at -> at.plus(step))));
        }
    }
}

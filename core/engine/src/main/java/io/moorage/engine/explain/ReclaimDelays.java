package io.moorage.engine.explain;

import io.moorage.api.Resources;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ReclaimEstimate.Withheld;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The temporary reasons for which an agent lends less of some lacking resources than its tasks leave unused. */
public record ReclaimDelays(LiveAgent agent, Resources lack) {
    /** Returns the delays of an agent if they are all that keeps a revocable task off it. */
    public static Optional<ReclaimDelays> of(LiveAgent agent, Resources task) {
        if (!agent.estimate().paused() && agent.estimate().withheld().isEmpty()) {
            return Optional.empty();
        }
        var idle = agent.unused().scalars().plus(agent.reclaimed());
        var delays = new ReclaimDelays(
                agent,
                Amounts.lack(task, idle.minusUpTo(agent.used().revocable().scalars())));
        return Optional.of(delays)
                .filter(known -> known.lack().isEmpty() || known.end().isPresent());
    }

    /** Returns them as the continuation of "agent 'ID' ", or empty if there are none. */
    public Optional<String> text() {
        if (agent.estimate().paused()) {
            return Optional.of("has just evicted a task, and lends nothing until its memory use has settled");
        }
        var parts = withheld().stream()
                .map(one -> "%s for %s until %s"
                        .formatted(Amounts.text(Amounts.ofLacking(one.amounts(), lack)), one.cause(), one.until()))
                .collect(Collectors.joining(", and "));
        return parts.isEmpty() ? Optional.empty() : Optional.of("holds back " + parts);
    }

    /** Returns when the agent expects to reclaim all that is lacking. */
    public Optional<Instant> end() {
        var missing = lack;
        for (var one : withheld()) {
            missing = missing.minusUpTo(one.amounts());
            if (missing.isEmpty()) {
                return Optional.of(one.until());
            }
        }
        return Optional.empty();
    }

    private List<Withheld> withheld() {
        return agent.estimate().withheld().stream()
                .filter(one -> !one.amounts().intersect(lack).isEmpty())
                .sorted(Comparator.comparing(Withheld::until))
                .toList();
    }
}

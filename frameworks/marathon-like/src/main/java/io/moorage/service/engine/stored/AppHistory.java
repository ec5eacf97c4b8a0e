package io.moorage.service.engine.stored;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.moorage.framework.state.Always;
import io.moorage.framework.state.Required;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an app has been through.
 *
 * @param delay absent when the app may launch at once
 * @param exits the newest first, at most {@link #EXITS_MAX}
 * @param outcomes the newest version first
 * @param finished the instances that are not replaced
 * @param asleep has no effect on other versions than its own
 * @param provenCanaries the version whose canaries were available when the service fell asleep
 * @param rollbacks the automatic ones, the newest first
 */
public record AppHistory(
        Optional<LaunchDelay> delay,
        @Required List<Exit> exits,
        List<Outcome> outcomes,
        Optional<Finished> finished,
        Optional<Asleep> asleep,
        Optional<Instant> provenCanaries,
        List<Rollback> rollbacks,
        @JsonUnwrapped ImageDigests digests) {
    /** The number of versions of an app that are kept. */
    public static final int VERSIONS_MAX = 50;

    public static final int EXITS_MAX = 10;
    public static final AppHistory NONE = new AppHistory(
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            ImageDigests.NONE);

    /**
     * The result of deploying a version. Without a failure, the version has worked.
     *
     * @param brief whether it was replaced before it had worked long enough to count as healthy
     */
    public record Outcome(Instant version, Optional<String> failure, boolean brief) {}

    /**
     * An automatic return to an earlier version.
     *
     * @param version the new version, which has the definition of {@code restored}
     */
    public record Rollback(Instant failed, Instant restored, Instant version) {}

    /** The number of a version's instances that exited with code 0. */
    public record Finished(Instant version, @Always int count) {}

    /**
     * The sleep of a version.
     *
     * @param proven whether its deployment may complete meanwhile
     * @param worked whether its instances had worked long enough for the version to count as healthy
     */
    public record Asleep(
            Instant version, Instant since, @Always boolean proven, boolean worked) {}

    public AppHistory {
        exits = List.copyOf(exits);
        outcomes = List.copyOf(outcomes);
        rollbacks = List.copyOf(rollbacks);
    }

    public AppHistory with(Exit exit) {
        var kept = new ArrayList<Exit>();
        kept.add(exit);
        exits.stream().limit(EXITS_MAX - 1).forEach(kept::add);
        return new AppHistory(delay, kept, outcomes, finished, asleep, provenCanaries, rollbacks, digests);
    }

    public AppHistory with(Optional<LaunchDelay> changed) {
        return new AppHistory(changed, exits, outcomes, finished, asleep, provenCanaries, rollbacks, digests);
    }

    public AppHistory withSleep(Optional<Asleep> changed) {
        return new AppHistory(delay, exits, outcomes, finished, changed, provenCanaries, rollbacks, digests);
    }

    public AppHistory withProvenCanaries(Instant version) {
        return new AppHistory(delay, exits, outcomes, finished, asleep, Optional.of(version), rollbacks, digests);
    }

    public AppHistory with(ImageDigests changed) {
        return new AppHistory(delay, exits, outcomes, finished, asleep, provenCanaries, rollbacks, changed);
    }

    public AppHistory with(Finished changed) {
        return new AppHistory(delay, exits, outcomes, Optional.of(changed), asleep, provenCanaries, rollbacks, digests);
    }

    public AppHistory with(Outcome outcome) {
        var kept = new ArrayList<>(List.of(outcome));
        for (var earlier : outcomes) {
            boolean room = kept.size() < VERSIONS_MAX || lastHealthy().equals(Optional.of(earlier.version));
            if (room && !earlier.version.equals(outcome.version)) {
                kept.add(earlier);
            }
        }
        return new AppHistory(delay, exits, kept, finished, asleep, provenCanaries, rollbacks, digests);
    }

    public AppHistory with(Rollback rollback) {
        // Each one stands for two versions.
        var kept = Stream.concat(Stream.of(rollback), rollbacks.stream())
                .limit(VERSIONS_MAX / 2)
                .toList();
        return new AppHistory(delay, exits, outcomes, finished, asleep, provenCanaries, kept, digests);
    }

    /** Returns the automatic rollback after which the app has not been updated or restarted. */
    public Optional<Rollback> rollbackOf(App app) {
        return rollbacks.stream()
                .findFirst()
                .filter(last -> !app.configVersion().isAfter(last.version));
    }

    /** Replaces or removes an outcome, and keeps the order. */
    public AppHistory replacing(Outcome outcome, Optional<Outcome> changed) {
        var all = outcomes.stream()
                .flatMap(one -> one.equals(outcome) ? changed.stream() : Stream.of(one))
                .toList();
        return new AppHistory(delay, exits, all, finished, asleep, provenCanaries, rollbacks, digests);
    }

    public Optional<Outcome> outcome(Instant version) {
        return outcomes.stream()
                .filter(outcome -> outcome.version.equals(version))
                .findFirst();
    }

    /** Returns the versions that have worked, even briefly, the newest first. */
    public Stream<Instant> healthy() {
        return outcomes.stream().filter(outcome -> outcome.failure.isEmpty()).map(Outcome::version);
    }

    public Optional<Instant> lastHealthy() {
        return healthy().findFirst();
    }
}

package io.moorage.applications;

import io.moorage.workload.operator.Context;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The progress or the result of one release.
 *
 * @param origin the release that a rollback or promotion copies
 * @param onHold whether a part waits for the user, as with a canary
 * @param applied the parts that it has submitted so far
 * @param ran the jobs that it has run with success
 * @param obsolete the workloads that it no longer defines, and has kept
 * @param mark what the release waits for, and has waited for since {@code markedAt}
 */
public record Release(
        int number,
        long submission,
        Optional<String> author,
        Instant at,
        Optional<Instant> endedAt,
        String commit,
        Cause cause,
        String origin,
        Phase phase,
        String message,
        boolean onHold,
        Optional<String> failedPart,
        Optional<FailedTask> failedTask,
        List<String> applied,
        List<String> ran,
        List<String> pruned,
        List<String> obsolete,
        String mark,
        Instant markedAt) {

    /** The limit of each list of names. */
    static final int NAMES_MAX = 200;

    /** What started a release. */
    public enum Cause {
        RUN,
        ROLLBACK,
        PROMOTION,
        /** Existing workloads became the first release. */
        ADOPTION
    }

    /** The steps of a release in their order, and its results. */
    public enum Phase {
        /** A job of the previous release is still running. */
        WAITING,
        READING,
        VALIDATING,
        PREPARING,
        UPDATING,
        /** Its services run, and it can no longer roll back. Jobs that nothing waits for are running. */
        FINISHING,
        PRUNING,
        ROLLING_BACK,
        SUCCEEDED,
        FAILED,
        ROLLED_BACK,
        /** A newer release began before it had ended. */
        REPLACED;

        boolean ended() {
            return compareTo(SUCCEEDED) >= 0;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** The task whose log explains a failure. */
    public record FailedTask(String id, String agentId, String frameworkId) {}

    static Release begin(int number, Context context, String commit, Cause cause, String origin) {
        var request = context.submission();
        return new Release(
                number,
                request.number(),
                request.author(),
                request.at(),
                Optional.empty(),
                commit,
                cause,
                origin,
                Phase.WAITING,
                "",
                false,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                "",
                request.at());
    }

    /** Returns its name in {@code moor history}, where a plain number counts back. */
    String name() {
        return "r" + number;
    }

    Release in(Phase next, String text, Instant now) {
        var ended = Optional.of(now).filter(any -> next.ended());
        return new Release(
                number,
                submission,
                author,
                at,
                ended,
                commit,
                cause,
                origin,
                next,
                "%.3000s".formatted(text),
                false,
                failedPart,
                failedTask,
                applied,
                ran,
                pruned,
                obsolete,
                "",
                now);
    }

    /** Returns a copy that waits in its phase. */
    Release waiting(String text, boolean hold, String nextMark, Instant now) {
        return new Release(
                number,
                submission,
                author,
                at,
                endedAt,
                commit,
                cause,
                origin,
                phase,
                "%.3000s".formatted(text),
                hold,
                failedPart,
                failedTask,
                applied,
                ran,
                pruned,
                obsolete,
                nextMark,
                nextMark.equals(mark) ? markedAt : now);
    }

    Release withFailure(Failure failure) {
        return new Release(
                number,
                submission,
                author,
                at,
                endedAt,
                commit,
                cause,
                origin,
                phase,
                message,
                onHold,
                failure.part(),
                failure.task(),
                applied,
                ran,
                pruned,
                obsolete,
                mark,
                markedAt);
    }

    Release withNames(List<String> submitted, List<String> jobs, List<String> removed, List<String> kept) {
        return new Release(
                number,
                submission,
                author,
                at,
                endedAt,
                commit,
                cause,
                origin,
                phase,
                message,
                onHold,
                failedPart,
                failedTask,
                limited(submitted),
                limited(jobs),
                limited(removed),
                limited(kept),
                mark,
                markedAt);
    }

    private static List<String> limited(List<String> names) {
        return names.stream().limit(NAMES_MAX).toList();
    }
}

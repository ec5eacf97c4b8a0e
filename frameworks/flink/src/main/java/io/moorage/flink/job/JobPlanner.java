package io.moorage.flink.job;

import io.moorage.flink.recovery.Run;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the controller's next step from stored facts, so that it can be killed at any time.
 *
 * @param wanted the definition's version and {@code from}
 * @param revision the latest submission of the definition
 * @param rejected whether that submission has failed
 * @param compiled whether the wanted version is stored
 */
record JobPlanner(Run.Point wanted, String revision, boolean rejected, boolean compiled) {
    /** The value of {@code from} for a start without state. */
    private static final String NO_STATE = "none";

    /** What the controller does next. */
    enum Action {
        WAIT,
        COMPILE,
        SUBMIT,
        /** Stops the job with a savepoint, or cancels it if that fails. */
        STOP,
        CANCEL,
        /** Records that the submission of the definition has failed. */
        REJECT
    }

    /** An action, with what to submit. */
    record Step(Action action, Optional<Run.Start> start) {
        static Step of(Action action) {
            return new Step(action, Optional.empty());
        }
    }

    Step first() {
        return rejected
                ? Step.of(Action.WAIT)
                : compiled ? submit(0, resume(Optional.empty()), Optional.empty()) : Step.of(Action.COMPILE);
    }

    /**
     * Plans for a job that Flink still has.
     *
     * @param stopping whether a stop has begun, which is always completed
     * @param failing whether the job has failed too often, or taken too long, for one that has no checkpoint yet
     */
    Step whileActive(Run run, boolean stopping, boolean failing) {
        if (stopping) {
            return Step.of(Action.STOP);
        }
        if (isOutdated(run)) {
            // The old version runs until the new one has compiled.
            return Step.of(!compiled ? Action.COMPILE : run.checkpoint().isPresent() ? Action.STOP : Action.CANCEL);
        }
        if (isOnTrial(run) && failing) {
            return Step.of(
                    !rejected ? Action.REJECT : run.start().fallback().isPresent() ? Action.CANCEL : Action.WAIT);
        }
        return Step.of(Action.WAIT);
    }

    /** Plans for a job that has ended. Its output may be committed up to its newest snapshot, so no older one is used. */
    Step afterEnd(Run run, Optional<Run.Snapshot> savepoint) {
        boolean finished = run.finished() && savepoint.isEmpty();
        var point = run.start().point();
        var latest = Stream.concat(savepoint.stream(), run.checkpoint().stream())
                .max(Comparator.comparingLong(Run.Snapshot::id))
                .map(snapshot -> new Run.Point(point.version(), point.from(), snapshot.path()))
                .or(() -> run.start().fallback())
                .filter(any -> !finished);
        long number = run.start().number();
        if (finished ? !rejected && !point.version().equals(wanted.version()) : isOutdated(run)) {
            // To Flink, a job that was stopped by hand has finished too. Starting it without state would repeat its
            // output.
            if (finished
                    && !wanted.from().equals(NO_STATE)
                    && List.of("", point.from()).contains(wanted.from())) {
                return Step.of(Action.REJECT);
            }
            return compiled ? submit(number, resume(latest), latest) : Step.of(Action.COMPILE);
        }
        if (!finished && isOnTrial(run) && !rejected) {
            return Step.of(Action.REJECT);
        }
        return latest.map(state -> submit(number, state, latest)).orElse(Step.of(Action.WAIT));
    }

    /** Returns whether a run is the first of its version, and has no checkpoint yet. */
    static boolean isOnTrial(Run run) {
        return run.checkpoint().isEmpty()
                && run.start()
                        .fallback()
                        .filter(point ->
                                point.version().equals(run.start().point().version()))
                        .isEmpty();
    }

    /** Submitting the same definition again repeats a trial. */
    private boolean isOutdated(Run run) {
        return !rejected
                && (!run.start().point().version().equals(wanted.version())
                        || (isOnTrial(run) && !run.start().revision().equals(revision)));
    }

    private Run.Point resume(Optional<Run.Point> latest) {
        boolean reset = !wanted.from().isEmpty()
                && latest.filter(point -> point.from().equals(wanted.from())).isEmpty();
        var snapshot = !reset
                ? latest.map(Run.Point::snapshot).orElse("")
                : wanted.from().equals(NO_STATE) ? "" : wanted.from();
        return new Run.Point(wanted.version(), wanted.from(), snapshot);
    }

    private Step submit(long previous, Run.Point point, Optional<Run.Point> fallback) {
        return new Step(Action.SUBMIT, Optional.of(new Run.Start(previous + 1, revision, point, fallback)));
    }
}

package io.moorage.workload.offer;

import io.moorage.api.Experimental;

/** A decider's result for one workload and one agent. */
@Experimental
public sealed interface Verdict {
    Verdict YES = new Yes();

    /** The agent is suitable. */
    record Yes() implements Verdict {}

    /** The agent is suitable, but the launch must wait. {@code sentence} gives the time or condition. */
    record Wait(String sentence) implements Verdict {}

    /**
     * The agent is unsuitable. {@code sentence} gives the cause, with IDs and amounts.
     *
     * @param missing the fraction of the requirement that is unmet, from 0 to 1
     */
    record No(Reason reason, String sentence, double missing) implements Verdict {
        /** Creates a rejection for an all-or-nothing requirement. */
        public No(Reason reason, String sentence) {
            this(reason, sentence, 1);
        }
    }

    /** The category of a rejection, in the order in which most schedulers check. */
    enum Reason {
        CONSTRAINT,
        MAINTENANCE,
        CPUS,
        MEMORY,
        DISK,
        PORTS,
        OTHER,
        GPUS,
        /** The agent would do, but the workload has not opted in to such agents. */
        OPT_IN
    }

    /** Returns the explanation, or an empty string for {@link Yes}. */
    default String sentence() {
        return switch (this) {
            case Yes yes -> "";
            case Wait wait -> wait.sentence;
            case No no -> no.sentence;
        };
    }
}

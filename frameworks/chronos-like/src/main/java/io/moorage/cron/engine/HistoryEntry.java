package io.moorage.cron.engine;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.moorage.api.AgentId;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskId;
import io.moorage.framework.state.Always;
import java.time.Instant;
import java.util.Optional;

/** One thing that came of a job's slots. */
public sealed interface HistoryEntry {
    /** A launch that is over. The task id leads to its output. */
    record Ended(
            TaskId taskId,
            Instant due,
            @Always int attempt,
            AgentId agentId,
            String host,
            Optional<Instant> startedAt,
            Instant endedAt,
            Outcome outcome,
            Optional<ExitStatus> exit,
            String message,
            long elements,
            int evictions,
            Optional<RunTask> batchTask)
            implements HistoryEntry {
        /** Longer messages of agents are cut, so that a history stays small. */
        public static final int MESSAGE_LENGTH_MAX = 512;

        static final String REPLACED = "Replaced by a newer run.";

        public Ended {
            message = message.length() <= MESSAGE_LENGTH_MAX ? message : message.substring(0, MESSAGE_LENGTH_MAX);
        }

        /** See {@link Instance#batchJob}. */
        public Optional<String> batchJob() {
            return Optional.of(host).filter(any -> agentId.equals(Instance.BATCH));
        }

        /** Returns the task that ran. A batch job of several tasks has only the run's own ID. */
        public RunTask task() {
            return batchTask.orElseGet(() -> new RunTask(taskId, agentId, host));
        }

        /** Returns whether a newer run killed it. */
        public boolean replaced() {
            return outcome == Outcome.KILLED && message.equals(REPLACED);
        }
    }

    /** How a launch ended. */
    enum Outcome {
        SUCCEEDED,
        FAILED,
        /** Somebody asked for it. */
        KILLED,
        /** It took longer than maxCompletionTime. */
        TIMED_OUT,
        /** Its agent is gone or has not been reachable for long; whether it ran to its end is not known. */
        LOST
    }

    /**
     * Slots one after the other for which nothing was launched.
     *
     * @param last the time up to which all were missed
     * @param count at least so many; counting has a bound
     */
    record Missed(
            Instant first,
            Instant last,
            @Always long count,
            @JsonProperty("missed") Reason reason) implements HistoryEntry {}

    /** Why nothing was launched. */
    enum Reason {
        LATE("The run was overdue for longer than the job allows, for example after an outage."),
        CONCURRENT(
                "The previous run was still active (running, or waiting for an offer or a retry) and the job does not let runs overlap."),
        TOGETHER(
                "Several runs were overdue at once, for example after an outage. An earlier run took precedence because the job does not let runs overlap."),
        SUPERSEDED("A later run was also due, and 'missedRuns' is 'latest' or 'overlap' is 'replace'."),
        DISABLED("The job was suspended."),
        TOO_MANY("The limit on pending and active runs was reached."),
        CANCELLED("The run was cancelled before launch."),
        RESTORED("The cluster was restored from a backup, so the run may already have happened.");

        private final String sentence;

        Reason(String sentence) {
            this.sentence = sentence;
        }

        public String sentence() {
            return sentence;
        }
    }
}

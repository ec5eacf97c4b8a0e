package io.moorage.cli.workload.batch;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.RemoteFile;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.endpoints.TrimNotice;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Copies the output of a job's only task until it finishes. It polls by offset, so a failover repeats and drops nothing. */
final class BatchTaskFollower {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(5);
    private static final int POLLS_BEFORE_EXPLAINING = 50;
    /** After a failover, the result can be known before the agent has reconnected. */
    private static final int FINAL_READS_MAX = 300;

    private final Verb verb;
    private final BatchJobs jobs;
    private final String id;
    private final Map<String, Long> offsets = new HashMap<>();

    BatchTaskFollower(Verb verb, BatchJobs jobs, String id) {
        this.verb = verb;
        this.jobs = jobs;
        this.id = id;
    }

    /** Returns the task's result. */
    JsonNode follow() throws InterruptedException {
        var master = jobs.master();
        var outage = new Outage(master, OUTAGE_MAX, line -> verb.warn(line.strip()));
        var frameworkId = "";
        int unreadable = 0;
        int finalReads = 0;
        while (true) {
            var result = outage.bridge(() -> jobs.resultFrom(id, 0));
            frameworkId = frameworkId.isEmpty() ? outage.bridge(jobs::frameworkId) : frameworkId;
            boolean copied = result.has("taskId") && copy(Sandbox.of(master, frameworkId, result));
            if (result.has("exitCode") ? copied || ++finalReads == FINAL_READS_MAX : result.has("outcome")) {
                if (!copied) {
                    verb.warn("Cannot read the task's output from its agent.");
                    jobs.get(id).lastFailures().stream().limit(1).forEach(verb::warn);
                }
                return result;
            }
            unreadable = copied ? 0 : unreadable + 1;
            if (unreadable == POLLS_BEFORE_EXPLAINING) {
                Causes.of(master, "batch", id)
                        .before(outage.bridge(() -> jobs.get(id)).why())
                        .forEach(verb::warn);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Returns false if the sandbox does not exist yet or its agent is disconnected. */
    private boolean copy(Sandbox sandbox) {
        try {
            copy(sandbox, "stdout", verb.surroundings().out());
            copy(sandbox, "stderr", verb.surroundings().err());
        } catch (FailedException unavailable) {
            return false;
        }
        if (verb.surroundings().out().checkError()) {
            throw FailedException.refused(
                    "Cancelled job '%s'.".formatted(id),
                    "Standard output was closed.",
                    "Read all of the output to let the command finish.");
        }
        return true;
    }

    private void copy(Sandbox sandbox, String file, PrintStream out) {
        var key = sandbox.taskId() + "/" + file;
        long offset = offsets.getOrDefault(key, 0L);
        for (long end = Long.MAX_VALUE; offset < end; ) {
            var part = sandbox.file(file).read(offset, RemoteFile.PART_BYTES);
            out.writeBytes(TrimNotice.of(part.offset() - offset, offset > 0));
            out.writeBytes(part.data().toBytes());
            out.flush();
            offset = part.offset() + part.data().length();
            offsets.put(key, offset);
            end = part.data().length() == 0 ? offset : Math.min(end, part.size());
        }
    }
}

package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.RemoteFile;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.batch.Batches;
import io.moorage.endpoints.TrimNotice;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Copies the output of a job's only task until it finishes. It polls by offset, so a failover repeats and drops nothing. */
final class BatchTaskFollower {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(5);
    private static final int POLLS_BEFORE_EXPLAINING = 50;
    /** After a failover, the result can be known before the agent has reconnected. */
    private static final int FINAL_READS_MAX = 300;

    private final Verb verb;
    private final MasterClient master;
    private final String id;
    private final Map<String, Long> offsets = new HashMap<>();

    BatchTaskFollower(Verb verb, MasterClient master, String id) {
        this.verb = verb;
        this.master = master;
        this.id = id;
    }

    /** Returns the task's result. */
    JsonNode follow() throws InterruptedException {
        var batches = new Batches(master);
        var outage = new Outage(master, OUTAGE_MAX, line -> verb.warn(line.strip()));
        var frameworkId = "";
        int unreadable = 0;
        int finalReads = 0;
        while (true) {
            var result = outage.bridge(() -> batches.resultFrom(id, 0));
            frameworkId = frameworkId.isEmpty() ? outage.bridge(batches::frameworkId) : frameworkId;
            boolean copied = result.has("taskId")
                    && copy(new Sandbox(
                            master,
                            frameworkId,
                            result.path("taskId").asText(),
                            Optional.of(result.path("agentId").asText())));
            if (result.has("exitCode") ? copied || ++finalReads == FINAL_READS_MAX : result.has("outcome")) {
                if (!copied) {
                    verb.warn("Cannot read the task's output from its agent.");
                    batches.job(id).lastFailures().stream().limit(1).forEach(verb::warn);
                }
                return result;
            }
            unreadable = copied ? 0 : unreadable + 1;
            if (unreadable == POLLS_BEFORE_EXPLAINING) {
                Causes.of(master, "batch", id)
                        .before(outage.bridge(() -> batches.job(id)).why())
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

package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.TaskEnding;
import io.moorage.protocol.api.HistoryApi;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Copies the output of a job's only task, or of a gang's members, until the job finishes. It polls by offset, so a failover repeats
 * and drops nothing.
 */
final class BatchTaskFollower {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int POLLS_BEFORE_EXPLAINING = 50;
    private static final int POLLS_FOR_AN_END = 20;

    /** After a failover, the result can be known before the agent has reconnected. */
    private static final int FINAL_READS_MAX = 300;

    private final Verb verb;
    private final BatchJobs jobs;
    private final String id;
    /** Whether the job outlives this command. */
    private final boolean named;

    private final Outage outage;
    private final List<TaskOutput> members;
    private volatile String frameworkId = "";
    private volatile JsonNode first = Json.object();

    BatchTaskFollower(Verb verb, BatchJobs jobs, String id, int tasks, boolean named) {
        this(verb, jobs, id, tasks, named, verb.invocation().out());
    }

    private BatchTaskFollower(Verb verb, BatchJobs jobs, String id, int tasks, boolean named, PrintStream out) {
        this.named = named;
        this.verb = verb;
        this.jobs = jobs;
        this.id = id;
        outage = new Outage(jobs.master(), Outage.FOLLOW_MAX, line -> verb.warn(line.strip()));
        members = IntStream.range(0, tasks)
                .mapToObj(rank -> new TaskOutput(
                        out, verb.invocation().err(), tasks == 1 ? "" : "[" + rank + "] ", this::reportRestart))
                .toList();
    }

    /** Follows a job with one task, and leaves standard output to the command's own result. */
    static BatchTaskFollower toStandardError(Verb verb, BatchJobs jobs, String id) {
        return new BatchTaskFollower(verb, jobs, id, 1, false, verb.invocation().err());
    }

    /** Returns the latest attempt of the first task. Thread-safe. */
    TaskKey firstTask() {
        return new TaskKey(
                new FrameworkId(frameworkId), new TaskId(first.path("taskId").asText()));
    }

    /** Returns the state of the first task at the last poll. */
    JsonNode firstResult() {
        return first;
    }

    /** Returns whether this attempt of the first task was running at the last poll. */
    boolean isLive(TaskKey attempt) {
        return firstTask().equals(attempt) && first.path("state").asText().equals("live");
    }

    /** Waits for the end of an attempt of the first task, and returns whether the task has its result. */
    boolean awaitEnd(TaskKey attempt) throws InterruptedException {
        for (poll(); isLive(attempt); poll()) {
            Thread.sleep(POLL_INTERVAL);
        }
        return isFinal(first);
    }

    /** Returns why an attempt has ended, or empty if it never started. */
    Optional<String> ending(Sandbox attempt) {
        var ended = outage.bridge(() -> TaskEnding.await(attempt));
        return ended.isEmpty()
                ? Optional.of(TaskEnding.unexplained(attempt))
                : ended.filter(run -> run.startedAt().isPresent()
                                || run.end()
                                        .flatMap(HistoryApi.TaskEnd::exitCode)
                                        .isPresent())
                        .flatMap(TaskEnding::of);
    }

    private void reportRestart(Sandbox attempt) {
        ending(attempt).ifPresent(why -> verb.warn(why + " The command starts again, and so does its output."));
    }

    Optional<Sandbox> sandbox(JsonNode result) {
        return Optional.of(result)
                .filter(one -> one.has("taskId"))
                .map(one -> Sandbox.of(jobs.master(), frameworkId, one));
    }

    /** Waits until the first task runs, and returns it; empty if it has ended by then. */
    Optional<TaskKey> awaitRunning() throws InterruptedException {
        for (int polls = 1; !isFinal(poll().getFirst()); polls++) {
            if (first.path("started").asBoolean()) {
                return Optional.of(firstTask());
            }
            if (polls == POLLS_BEFORE_EXPLAINING) {
                explain();
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return Optional.empty();
    }

    /** Returns whether the first task has its result within two seconds. */
    boolean endsSoon() throws InterruptedException {
        for (int polls = 0; polls < POLLS_FOR_AN_END && !isFinal(poll().getFirst()); polls++) {
            Thread.sleep(POLL_INTERVAL);
        }
        return isFinal(first);
    }

    /** Returns the result of each task. */
    List<JsonNode> follow() throws InterruptedException {
        int unreadable = 0;
        int finalReads = 0;
        while (true) {
            var results = poll();
            var unread = copy(results);
            if (results.stream().allMatch(BatchTaskFollower::isFinal)
                    && (unread.stream().noneMatch(result -> result.has("exitCode") || lacksOutput(result))
                            || ++finalReads == FINAL_READS_MAX)) {
                report(results, unread);
                return results;
            }
            unreadable = unread.isEmpty() ? 0 : unreadable + 1;
            if (unreadable == POLLS_BEFORE_EXPLAINING) {
                explain();
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void report(List<JsonNode> results, List<JsonNode> unread) {
        members.forEach(TaskOutput::finish);
        if (!unread.isEmpty()) {
            verb.warn("Cannot read the task's output from its agent.");
        }
        results.stream()
                .filter(result -> result.path("outcome").asText().equals("killed"))
                .flatMap(result -> sandbox(result).stream())
                .limit(1)
                .forEach(killed -> ending(killed).ifPresent(verb::warn));
        if (results.stream().anyMatch(result -> result.has("outcome"))) {
            // An exit code says all, but only the agent's message names a missing output.
            jobs.get(id).lastFailures().stream()
                    .filter(failure -> !unread.isEmpty() || failure.contains("outputs cannot be saved"))
                    .findFirst()
                    .or(() -> results.stream()
                            .filter(BatchTaskFollower::lacksOutput)
                            .map(result -> result.path("sentence").asText())
                            .findFirst())
                    .ifPresent(verb::warn);
        }
    }

    private List<JsonNode> poll() {
        var results = outage.bridge(() -> jobs.firstResults(id, members.size()));
        frameworkId = frameworkId.isEmpty() ? outage.bridge(jobs::frameworkId) : frameworkId;
        first = results.getFirst();
        return results;
    }

    static boolean lacksOutput(JsonNode result) {
        return result.path("outcome").asText().equals("missing_output");
    }

    private static boolean isFinal(JsonNode result) {
        return result.has("exitCode") || result.has("outcome");
    }

    private void explain() {
        Causes.of(jobs.master(), "batch", id)
                .before(Json.texts(outage.bridge(() -> jobs.get(id)).json().path("why")))
                .forEach(verb::warn);
    }

    /** Returns the tasks that wait for a launch, whose sandbox does not exist yet, or whose agent is disconnected. */
    private List<JsonNode> copy(List<JsonNode> results) {
        var unread = new ArrayList<JsonNode>();
        for (int rank = 0; rank < results.size(); rank++) {
            var result = results.get(rank);
            var member = members.get(rank);
            boolean waits = result.path("state").asText().equals("waiting");
            if (!sandbox(result).map(sandbox -> member.copy(sandbox, waits)).orElse(false)) {
                unread.add(result);
            }
        }
        if (verb.invocation().out().checkError()) {
            throw FailedException.refused(
                    (named ? "Stopped following job '%s'." : "Cancelled job '%s'.").formatted(id),
                    "Standard output was closed.",
                    "Read all of the output to let the command finish.");
        }
        return unread;
    }
}

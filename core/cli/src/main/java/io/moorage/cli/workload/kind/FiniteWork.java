package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Follows a workload of any kind by its report, with the rules for work that ends. If such work has ended and its definition is
 * unchanged, its result is reported as an earlier one, unless a failure would hold back another definition. It is then retried.
 */
public final class FiniteWork implements NativeRun.Outcome {
    private final KindClient kind;
    private final RunRequest request;
    private Optional<WorkloadReport> earlier = Optional.empty();

    public FiniteWork(KindClient kind, RunRequest request) {
        this.kind = kind;
        this.request = request;
    }

    /** Waits for work that has just been submitted, and fails if it does. Returns its last report, unless detached. */
    public static Optional<WorkloadReport> follow(
            Verb verb, KindClient kind, String id, Optional<String> neverFits, boolean detach, Duration timeout)
            throws InterruptedException {
        neverFits.ifPresent(why -> {
            throw unplaceable(kind, id, why);
        });
        if (detach) {
            verb.say("Check progress with 'moor describe %s'.".formatted(kind.reference(id)));
            return Optional.empty();
        }
        return Optional.of(ReportFollower.awaitReady(verb, kind, id, timeout));
    }

    /** Runs the action {@code retry}, and returns the number of tasks that run again. */
    public static int retry(KindClient kind, String id, JsonNode selection) {
        var answer = kind.act(id, "retry", selection);
        return answer.orFail(
                        "Cannot retry the tasks of '%s'.".formatted(kind.reference(id)),
                        answer.status() == 404
                                ? "Check the ID. 'moor ps' lists the workloads."
                                : kind.remedy(answer, id))
                .json()
                .at("/output/retried")
                .asInt();
    }

    /** Returns a text such as {@code " at 2026-01-05T10:00:00Z"}, which is empty without the field {@code endedAt}. */
    public static String atEnd(JsonNode json) {
        return Words.instant(json.path("endedAt").asText())
                .map(at -> " at " + at.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
    }

    @Override
    public void unchanged(String id) {
        var ended = ended(id);
        earlier = ended.filter(work -> !holdsBack(work));
        ended.filter(this::holdsBack)
                .ifPresent(work -> request.verb()
                        .say("%s failed%s, and other work waits for it. Retrying %s."
                                .formatted(
                                        id, atEnd(work.json()), Words.count(retry(kind, id, Json.object()), "task"))));
    }

    @Override
    public Optional<String> previewUnchanged(String id) {
        return (request.prerequisite() ? ended(id) : Optional.<WorkloadReport>empty())
                .filter(this::holdsBack)
                .map(work -> "Would run again, because it failed%s and other work waits for it."
                        .formatted(atEnd(work.json())));
    }

    @Override
    public JsonNode await(NativeRun.Submitted submitted) throws InterruptedException {
        var report = earlier.isPresent() ? reportEarlier(earlier.get()) : follow(submitted);
        return new WorkloadReport(kind, report).output(request.verb(), "run");
    }

    private JsonNode follow(NativeRun.Submitted submitted) throws InterruptedException {
        var id = submitted.id();
        submitted.neverFits().ifPresent(why -> {
            if (kind.get(id).isFinite()) {
                throw unplaceable(kind, id, why);
            }
            request.verb().warn("'%s' cannot be placed on any agent. %s".formatted(id, why));
        });
        return KindRun.await(request, kind, id);
    }

    private JsonNode reportEarlier(WorkloadReport work) {
        var when = " in an earlier run" + atEnd(work.json());
        if (work.state().equals("failed") && !request.options().detach()) {
            var failure = work.failure();
            throw FailedException.refused(
                    failure.what().replaceFirst("\\.$", "") + when + ". Nothing ran now.",
                    failure.why(),
                    failure.remedy());
        }
        request.verb()
                .say("%1$s %2$s%3$s. To repeat it, first remove it with 'moor rm %1$s'."
                        .formatted(work.id(), work.state(), when));
        return work.json();
    }

    private Optional<WorkloadReport> ended(String id) {
        return kind.find(id).filter(work -> work.isFinite() && work.state().matches("succeeded|failed"));
    }

    private boolean holdsBack(WorkloadReport work) {
        return request.prerequisite() && work.state().equals("failed");
    }

    private static FailedException unplaceable(KindClient kind, String id, String why) {
        return FailedException.refused(
                "The tasks of '%s' cannot be placed on any agent.".formatted(id),
                why,
                "Remove it ('moor rm %s') and submit it with fewer resources, or add a larger agent."
                        .formatted(kind.reference(id)));
    }
}

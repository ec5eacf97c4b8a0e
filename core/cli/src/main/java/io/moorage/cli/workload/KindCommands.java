package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.explain.causes.WaitingWork;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.VolumeCommands;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands for a workload of any kind. */
public record KindCommands(Verb verb, WorkloadReport workload) implements WorkloadCommands {
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

    @Override
    public void describe() {
        var causes = workload.causes();
        verb.answer(causes.addTo(workload.json()));
        verb.say((Object) workload.details(causes, new Agents(workload.kind().master()).names()));
    }

    @Override
    public List<Sandbox> sandboxes() {
        var tasks = workload.list("tasks");
        if (tasks.isEmpty() || tasks.size() > LOG_TASKS_MAX) {
            throw FailedException.refused(
                    "Cannot show the logs of '%s'.".formatted(workload.reference()),
                    tasks.isEmpty()
                            ? "It has no tasks."
                            : "It has more than %d tasks; specify one of them.".formatted(LOG_TASKS_MAX),
                    "Inspect it with 'moor describe %s'.".formatted(workload.reference()));
        }
        return tasks.stream().map(task -> sandbox(workload.kind(), task)).toList();
    }

    private static Sandbox sandbox(KindClient kind, JsonNode task) {
        return new Sandbox(
                kind.master(),
                kind.frameworkId(),
                task.path("id").asText(),
                Optional.of(task.path("agentId").asText()));
    }

    /** Returns a follower that reports a failure with the end of the failed task's stderr. */
    static WorkloadFollower follower(Verb verb, KindClient kind, Duration timeout) {
        return new WorkloadFollower(
                kind, timeout, verb::say, task -> sandbox(kind, task).tail("stderr", ERROR_LINES_MAX));
    }

    @Override
    public String id() {
        return workload.id();
    }

    @Override
    public String label() {
        return workload.reference();
    }

    @Override
    public Sandbox execTarget(Function<String, FailedException> noTask) {
        throw noTask.apply("Specify one of the workload's tasks.");
    }

    @Override
    public void kill() {
        throw FailedException.refused(
                "Cannot kill '%s'.".formatted(id()), "Its plugin manages its tasks.", "Use 'moor scale' or 'moor rm'.");
    }

    @Override
    public void scale(Optional<String> component, int count, ChangeOptions options) throws InterruptedException {
        var kind = workload.kind();
        var result = kind.scale(id(), component, count, options.force());
        verb.say("Scaled %s of %s to %d.".formatted(result.path("component").asText(), label(), count));
        verb.answer((options.detach()
                        ? kind.get(id())
                        : follower(verb, kind, options.timeout()).await(id()))
                .json());
    }

    @Override
    public void explain(PlacementPrinter printer) {
        verb.say(label() + ": " + workload.summary());
        printer.causes(workload.kind().name(), id(), (ObjectNode) workload.json());
        boolean repeated = workload.list("waiting").stream()
                .anyMatch(report ->
                        workload.message().startsWith(report.at("/sentences/0").asText("\n")));
        printer.sentences(repeated || workload.message().isEmpty() ? List.of() : List.of(workload.message()));
        for (var report : workload.list("waiting")) {
            if (report instanceof ObjectNode json) {
                var work = new WaitingWork(
                        workload.kind().plugin(),
                        json.put("frameworkId", workload.kind().frameworkId()));
                printer.sentences(List.of(
                        "%s: %s waiting".formatted(json.path("id").asText(), Words.count(work.waiting(), "task"))));
                printer.placement(work, json);
            }
        }
        verb.answer(workload.json());
    }

    @Override
    public void awaitRemoval() throws InterruptedException {
        follower(verb, workload.kind(), STOP_TIMEOUT).awaitRemoval(id());
    }

    @Override
    public void remove(boolean purge) {
        remove(verb, workload.kind(), workload.id(), purge);
        if (!purge) {
            new VolumeCommands(verb, workload.kind().master()).reportKept(id());
        }
    }

    static void remove(Verb verb, KindClient kind, String id, boolean purge) {
        verb.answer(kind.remove(id, purge));
        verb.say("Removed %s.".formatted(kind.reference(id)));
    }
}

package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.JsonSchema;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.HistoryRecords.Run;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests of {@link KindRoutes} that list and run actions. */
final class ActionRoutes {
    private final WorkloadKind kind;
    private final Map<String, Action> actions = new LinkedHashMap<>();

    /** The kind's own actions replace those of the same name that the library or a report provides. */
    ActionRoutes(WorkloadKind kind, List<Action> reported) {
        this.kind = kind;
        Stream.of(
                        kind.actions().stream(),
                        reported.stream(),
                        VersionRoutes.of(kind).map(VersionRoutes::rollback).stream())
                .flatMap(some -> some)
                .forEach(action -> actions.putIfAbsent(action.name(), action));
    }

    Response declaration(String name) {
        var json = JsonText.object()
                .put("kind", name)
                .put("versions", VersionRoutes.of(kind).isPresent());
        json.putArray("actions")
                .addAll(actions.values().stream().map(ActionRoutes::toJson).toList());
        return Answer.json(200, json);
    }

    Response list(Change change) {
        var json = JsonText.object()
                .put("kind", change.call().resource())
                .put("id", change.id())
                .put("versions", VersionRoutes.of(kind).isPresent());
        var list = json.putArray("actions");
        for (var action : actions.values()) {
            var obstacle = action.obstacle(change.turn(), change.id()).or(() -> stillRunning(change, action));
            var entry = toJson(action).put("available", obstacle.isEmpty());
            obstacle.ifPresent(reason -> entry.put("reason", reason));
            list.add(entry);
        }
        json.putArray("runs")
                .addAll(runs(change).stream()
                        .filter(run -> change.turn().caller().owns(run.role()))
                        .map(Run::toJson)
                        .toList());
        return Answer.json(200, json);
    }

    Response run(Change change, String name, ObjectNode body) {
        var turn = change.turn();
        var action = Optional.ofNullable(actions.get(name)).orElseThrow(() -> unknown(change, name));
        var problems = new Problems(Dialect.NATIVE);
        var arguments = FieldTable.read(action.parameters(), body, problems);
        if (!problems.all().isEmpty()) {
            throw RejectedException.invalid(problems);
        }
        action.obstacle(turn, change.id())
                .or(() -> stillRunning(change, action).filter(any -> !change.force()))
                .ifPresent(reason -> {
                    throw new RejectedException(409, cannot(change, name) + reason + ".");
                });
        if (action.confirmation().isPresent() && !change.call().flag("confirm", false)) {
            throw new RejectedException(
                    428,
                    "%sit needs confirmation. %s Pass --yes, or 'confirm=true' in the API."
                            .formatted(
                                    cannot(change, name), action.confirmation().get()));
        }
        if (change.call().flag("dryRun", false)) {
            throw new RejectedException(400, cannot(change, name) + "actions have no dry run. Remove 'dryRun'.");
        }
        var result = action.handler().run(change, arguments);
        long number = runs(change).stream().mapToLong(Run::number).findFirst().orElse(0) + 1;
        var run = new Run(number, name, change.role(), turn.caller().principal(), turn.now(), Optional.empty(), result)
                .with(result, turn.now());
        kind.workloadHistory().ifPresent(history -> {
            history.report(turn, change.id(), name, Action.Result.failed("Run %d replaced it.".formatted(number)));
            history.started(change.id(), run);
        });
        var json = run.toJson().put("kind", change.call().resource()).put("id", change.id());
        result.output().ifPresent(output -> json.set("output", output));
        return Answer.json(result.state() == Action.State.RUNNING ? 202 : 200, json);
    }

    private List<Run> runs(Change change) {
        return kind.workloadHistory().map(history -> history.runs(change.id())).orElse(List.of());
    }

    private Optional<String> stillRunning(Change change, Action action) {
        return runs(change).stream()
                .filter(run -> run.running() && run.action().equals(action.name()))
                .findFirst()
                .map(run -> "it is still running. Wait, or pass --force");
    }

    private RejectedException unknown(Change change, String name) {
        return new RejectedException(
                422,
                "%sthe kind '%s' has no such action. %s"
                        .formatted(
                                cannot(change, name),
                                change.call().resource(),
                                actions.isEmpty()
                                        ? "Change the workload with 'moor run FILE'."
                                        : "Use one of: %s.".formatted(String.join(", ", actions.keySet()))));
    }

    private static String cannot(Change change, String action) {
        return "Cannot run '%.60s' on '%s': ".formatted(action, change.id());
    }

    private static ObjectNode toJson(Action action) {
        var json = JsonText.object().put("name", action.name()).put("description", action.description());
        action.confirmation().ifPresent(consequence -> json.put("confirmation", consequence));
        json.putArray("parameters").addAll(FormatRoutes.toJson(FieldTable.rows(action.parameters())));
        return json.set("schema", JsonSchema.object(action.parameters()));
    }
}

package io.moorage.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.child.ChildReport;
import io.moorage.workload.child.Owner;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Reads the workloads of one kind for the operator of another, through the kind's public routes. */
record ChildReader(
        String kind,
        String ownerKind,
        BiFunction<Turn, Request, Response> routes,
        Optional<OwnerAware> owned,
        Supplier<Optional<FrameworkId>> framework) {
    /** A report lists at most this many instances: first those that wait for their owner. */
    static final int INSTANCES_MAX = 2_000;

    String path(String id) {
        var reporting =
                owned.map(scheduler -> scheduler.reportingKind(kind, id)).orElse(kind);
        return SchedulerDescription.WORKLOADS_PATH + "/" + reporting + "/" + id;
    }

    /** Returns the response with a workload's definition, whatever its role. */
    Optional<ObjectNode> definition(Turn turn, String id) {
        return get(turn, id, Map.of("view", List.of("definition")));
    }

    ChildReport read(Turn turn, String id) {
        var definition = definition(turn, id);
        var owner = definition
                .flatMap(found -> Owner.ofSource(found.at("/complete/source").asText()))
                .filter(found -> found.kind().equals(ownerKind));
        if (owner.isEmpty()) {
            return ChildReport.absent(id);
        }
        // A definition that a kind stores without listing it has no report.
        var report = get(turn, id, Map.of("include", List.of("rollout")))
                .orElseGet(() -> JsonText.object().put("state", "READY"));
        var instances = owned.map(scheduler -> instances(turn, id)).orElseGet(() -> tasks(report));
        report.remove(List.of("definition", "hints", "endpoints"));
        // The other fields change with time alone.
        if (report.get("rollout") instanceof ObjectNode rollout) {
            rollout.retain("stage", "result", "failure", "exits");
        }
        framework.get().ifPresent(own -> report.put("frameworkId", own.value()));
        for (var field : List.of("tasks", "waiting")) {
            var kept = report.path(field).valueStream().limit(INSTANCES_MAX).toList();
            kept.forEach(entry -> framework
                    .get()
                    .filter(any -> !entry.hasNonNull("frameworkId"))
                    .ifPresent(own -> ((ObjectNode) entry).put("frameworkId", own.value())));
            report.putArray(field).addAll(kept);
        }
        return new ChildReport(
                id,
                owner.map(Owner::id),
                definition.orElseThrow().path("revision").asText(),
                instances,
                report);
    }

    /** Returns the report of a removed child whose tasks have not all terminated. */
    Optional<ChildReport> stopping(Turn turn, ChildReport last) {
        var instances = owned.isPresent()
                ? instances(turn, last.id())
                : get(turn, last.id(), Map.of()).map(ChildReader::tasks).orElse(List.of());
        return instances.isEmpty() || definition(turn, last.id()).isPresent()
                ? Optional.empty()
                : Optional.of(new ChildReport(
                        last.id(),
                        last.owner(),
                        "",
                        instances,
                        JsonText.object().put("state", "STOPPING")));
    }

    private List<ChildInstance> instances(Turn turn, String id) {
        return owned.stream()
                .flatMap(scheduler -> scheduler.instancesOf(turn, id).stream())
                .sorted(Comparator.comparing(instance -> !instance.awaitsPermission()))
                .limit(INSTANCES_MAX)
                .toList();
    }

    private static List<ChildInstance> tasks(JsonNode report) {
        return report.path("tasks")
                .valueStream()
                .map(task -> {
                    var state = TaskState.valueOf(task.path("state").asText());
                    return new ChildInstance(
                            new TaskId(task.path("id").asText()),
                            new AgentId(task.path("agentId").asText()),
                            state,
                            Optional.empty(),
                            "",
                            List.of(),
                            state == TaskState.TASK_RUNNING,
                            Optional.empty());
                })
                .filter(instance -> !instance.state().terminal())
                .limit(INSTANCES_MAX)
                .toList();
    }

    private Optional<ObjectNode> get(Turn turn, String id, Map<String, List<String>> query) {
        var response = routes.apply(turn.unrestricted(), new Request("GET", path(id), query, Map.of(), Blob.EMPTY));
        return response.status() == 200
                        && JsonText.parseBytes(response.body().toBytes()) instanceof Parsed.Document(ObjectNode json)
                ? Optional.of(json)
                : Optional.empty();
    }
}

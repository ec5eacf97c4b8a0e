package io.moorage.workload.operator;

import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.child.ChildReport;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Workload;
import java.util.List;
import java.util.Set;

/** Builds the report on an operator's workload from its last output and its children's reports. */
record OwnerReport(OperatorState state, String id, OwnerRecord owner) {
    private static final int NOTES_MAX = 20;

    Workload summary() {
        var workload = new Workload(id, owner.role());
        var reconciler = state.reconciler(id);
        var children = state.children().of(id);
        var progress = progress(reconciler, children);
        workload.state(progress.state()).message("%.2500s".formatted(progress.message()));
        addComponents(workload, children, progress.state());
        reconciler.output().stream()
                .flatMap(output -> output.notes().stream())
                .limit(NOTES_MAX)
                .forEach(note -> workload.note("%.500s".formatted(note)));
        return owner.paused() ? workload.paused() : workload;
    }

    Workload details(FieldTable table) {
        var workload = summary().definition(table.shorten(owner.definition()));
        state.status(id).ifPresent(status -> workload.status(status.status()));
        for (var service : state.names().of(id)) {
            for (var port : service.ports()) {
                port.addresses()
                        .forEach(address -> workload.endpoint(
                                ChildMessage.relative(service.name()), address.host() + ":" + address.port()));
            }
        }
        for (var child : state.children().of(id)) {
            var report = state.children().report(child).map(ChildReport::report).orElseGet(JsonText::object);
            workload.child(child.kind(), child.id(), report);
            var component = component(child);
            report.path("tasks")
                    .forEach(task -> workload.task(
                            component,
                            new TaskId(task.path("id").asText()),
                            new AgentId(task.path("agentId").asText()),
                            TaskState.valueOf(task.path("state").asText())));
            state.children()
                    .instances(child)
                    .forEach(instance -> workload.task(component, instance.task(), instance.agent(), instance.state()));
        }
        return workload;
    }

    private record Progress(Workload.State state, String message) {}

    private Progress progress(Reconciler reconciler, List<ChildRecord> records) {
        if (owner.removing()) {
            return new Progress(Workload.State.STOPPING, reconciler.failure().orElse(""));
        }
        if (reconciler.failure().isPresent()) {
            return new Progress(Workload.State.FAILED, reconciler.failure().get());
        }
        var output = reconciler.output();
        if (output.isEmpty()) {
            return new Progress(
                    Workload.State.STARTING,
                    reconciler.unknownChild()
                            .map(child -> "Waiting for the plugin of the kind '%s'.".formatted(child.kind()))
                            .orElse(""));
        }
        var derived = ofChildren(reconciler, records);
        // The failure of a child explains more than the operator's wait for it.
        return output.get()
                .state()
                .filter(own -> derived.state() != Workload.State.FAILED
                        || (own != Workload.State.STARTING && own != Workload.State.WAITING))
                .map(own -> new Progress(own, output.get().message()))
                .orElse(derived);
    }

    private Progress ofChildren(Reconciler reconciler, List<ChildRecord> records) {
        var pending = records.stream()
                .map(child -> state.children().view(child, Set.of()))
                .filter(child -> !child.ready())
                .toList();
        var failed = pending.stream()
                .filter(child -> child.current() && child.state() == Workload.State.FAILED)
                .findFirst();
        if (failed.isPresent()) {
            return new Progress(Workload.State.FAILED, failed.get().name() + ": " + failed.get().message());
        }
        if (pending.isEmpty()) {
            boolean busy = reconciler.isChecking() && !owner.paused();
            return new Progress(busy ? Workload.State.STARTING : Workload.State.READY, "");
        }
        var first = pending.getFirst();
        return new Progress(
                first.current() && first.state() == Workload.State.WAITING
                        ? Workload.State.WAITING
                        : Workload.State.STARTING,
                first.message().isEmpty() ? "" : first.name() + ": " + first.message());
    }

    private void addComponents(Workload workload, List<ChildRecord> children, Workload.State progress) {
        if (owner.definition().path(OperatorFormat.INSTANCES).isInt()) {
            int desired = owner.definition().get(OperatorFormat.INSTANCES).asInt();
            int ready = children.stream().mapToInt(child -> count(child, "ready")).sum();
            workload.scalableComponent(
                    OperatorFormat.INSTANCES,
                    progress == Workload.State.READY ? desired : Math.min(ready, desired),
                    desired);
        } else {
            children.forEach(child -> workload.component(component(child), count(child, "ready"), count(child, "desired")));
        }
    }

    private int count(ChildRecord child, String field) {
        return state.children().report(child).map(found -> found.report().path(field).asInt()).orElse(0);
    }

    private String component(ChildRecord child) {
        return child.id().startsWith(id + "/") ? child.id().substring(id.length() + 1) : child.id();
    }
}

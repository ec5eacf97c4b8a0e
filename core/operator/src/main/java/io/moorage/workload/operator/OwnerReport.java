package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.child.ChildReport;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Workload;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the report on an operator's workload from its last output and its children's reports. */
record OwnerReport(OperatorState state, String id, OwnerRecord owner) {
    private static final int NOTES_MAX = 20;
    private static final int SENTENCES_MAX = 4;

    Workload summary() {
        var workload = new Workload(id, owner.role());
        var reconciler = state.reconciler(id);
        var children = state.children().of(id);
        var progress = progress(reconciler, children);
        workload.state(progress.state()).message("%.2500s".formatted(progress.message()));
        addComponents(workload, children, progress.state());
        for (var child : children) {
            var report = state.children().report(child).map(ChildReport::report).orElseGet(JsonText::object);
            workload.child(child.kind(), child.id(), component(child), report);
        }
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
                var name = ChildMessage.relative(service.name())
                        + (port.equals(service.ports().getFirst())
                                ? ""
                                : ":" + port.stablePorts().getFirst());
                port.addresses().forEach(address -> workload.endpoint(name, address.host() + ":" + address.port()));
            }
        }
        return state.names().routes().describe(id, workload);
    }

    record Progress(Workload.State state, String message) {}

    Progress progress() {
        return progress(state.reconciler(id), state.children().of(id));
    }

    private Progress progress(Reconciler reconciler, List<ChildRecord> records) {
        if (owner.removing()) {
            var waiting = records.isEmpty()
                    ? ""
                    : "Removing %s.".formatted(records.getLast().name());
            return new Progress(Workload.State.STOPPING, reconciler.failure().orElse(waiting));
        }
        if (reconciler.failure().isPresent()) {
            return new Progress(Workload.State.FAILED, reconciler.failure().get());
        }
        var output = reconciler.output();
        if (output.isEmpty()) {
            return new Progress(
                    Workload.State.STARTING,
                    reconciler
                            .unknownChild()
                            .map(child -> "Waiting for the plugin of the kind '%s'.".formatted(child.kind()))
                            .orElse(""));
        }
        var derived = ofChildren(reconciler, records);
        // A child that has failed or cannot be placed explains more than the operator's wait for it.
        boolean blocked = derived.state() == Workload.State.FAILED || derived.state() == Workload.State.WAITING;
        return output.get()
                .state()
                .filter(own -> !blocked || (own != Workload.State.STARTING && own != Workload.State.WAITING))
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
            return new Progress(
                    Workload.State.FAILED,
                    failed.get().name() + ": " + failed.get().message());
        }
        if (pending.isEmpty()) {
            boolean busy = reconciler.isChecking() && !owner.paused();
            return new Progress(busy ? Workload.State.STARTING : Workload.State.READY, "");
        }
        var first = pending.getFirst();
        boolean waits = first.current() && first.state() == Workload.State.WAITING;
        var message = waits && first.message().isEmpty() ? whyWaiting(first) : first.message();
        return new Progress(
                waits ? Workload.State.WAITING : Workload.State.STARTING,
                message.isEmpty() ? "" : first.name() + ": " + message);
    }

    private String whyWaiting(Child child) {
        return state.children().find(child.name()).flatMap(state.children()::report).stream()
                .flatMap(found -> found.report().at("/waiting/0/sentences").valueStream())
                .map(JsonNode::asText)
                .distinct()
                .limit(SENTENCES_MAX)
                .collect(Collectors.joining(" "));
    }

    private void addComponents(Workload workload, List<ChildRecord> children, Workload.State progress) {
        if (owner.definition().path(OperatorFormat.INSTANCES).isInt()) {
            int desired = owner.definition().get(OperatorFormat.INSTANCES).asInt();
            int ready =
                    children.stream().mapToInt(child -> count(child, "ready")).sum();
            workload.scalableComponent(
                    OperatorFormat.INSTANCES,
                    progress == Workload.State.READY ? desired : Math.min(ready, desired),
                    desired);
        } else {
            children.forEach(
                    child -> workload.component(component(child), count(child, "ready"), count(child, "desired")));
        }
    }

    private int count(ChildRecord child, String field) {
        return state.children()
                .report(child)
                .map(found -> found.report().path(field).asInt())
                .orElse(0);
    }

    private String component(ChildRecord child) {
        return child.id().startsWith(id + "/") ? child.id().substring(id.length() + 1) : child.id();
    }
}

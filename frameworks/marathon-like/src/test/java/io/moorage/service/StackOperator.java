package io.moorage.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.format.Field;
import io.moorage.workload.kind.Action;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.FieldInfo;
import io.moorage.workload.operator.Operator;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** An operator whose definition lists its children. It allows a stop once the command {@code prepare} succeeds in the instance. */
public final class StackOperator extends Operator<StackOperator.Stack, StackOperator.Status> {
    /** A definition. Each child has {@code kind} and {@code id}. */
    public record Stack(
            @FieldInfo("The children.") List<JsonNode> children,

            @FieldInfo(value = "Further empty children.", byDefault = "0")
            int padding,

            @FieldInfo("How the operator behaves.") Optional<Mode> mode,

            @FieldInfo("The time until which the operator keeps its previous children.")
            Optional<String> notBefore,

            @FieldInfo(value = "The time between probes, or 0s for none.", byDefault = "0s")
            Duration probeEvery) {
        public Stack {
            if (padding == 13) {
                throw new IllegalArgumentException("13 is not allowed.");
            }
        }
    }

    public enum Mode {
        REVERT,
        TAKE_OVER,
        THROW,
        NEST,
        CHURN,
        PUBLISH
    }

    /** A status. {@code changedAt} is when the operator first saw the current instances. */
    public record Status(List<String> instances, String changedAt, List<String> modified, String probe, String stops) {}

    public StackOperator() {
        super("stack", Stack.class, new Status(List.of(), "", List.of(), "", ""));
    }

    @Override
    protected List<Action> actions() {
        return List.of(
                action("greet", "Print a greeting in the first instance.")
                        .withParameters(Field.text("name", "The name to greet.").byDefault("world")),
                action("pass", "Run an action on the first child.")
                        .withParameters(Field.text("name", "The action.").required()));
    }

    @Override
    protected Status reconcile(Stack stack, Status status, Context context) {
        var start = stack.notBefore().map(Instant::parse).filter(context.now()::isBefore);
        if (start.isPresent()) {
            context.children().forEach(child -> context.child(child.kind(), child.id(), child.definition()));
            context.askAgainAfter(Duration.between(context.now(), start.get()));
            return status;
        }
        for (var json : stack.children()) {
            var child =
                    context.child(json.path("kind").asText(), json.path("id").asText(), json);
            stack.mode().ifPresent(mode -> {
                switch (mode) {
                    case REVERT -> context.revert(child);
                    case TAKE_OVER -> context.takeOver(child);
                    case THROW -> throw new IllegalStateException("broken");
                    case NEST, CHURN -> {}
                    case PUBLISH -> context.publish("", 80, child.instances());
                }
            });
        }
        if (stack.mode().equals(Optional.of(Mode.NEST))) {
            context.child("stack", context.id() + "/n", Map.of("mode", "nest"));
        }
        if (stack.mode().equals(Optional.of(Mode.CHURN))) {
            var labels = Map.of("at", context.now().toString());
            context.child("service", "churn", Map.of("command", "serve", "instances", 0, "labels", labels));
        }
        for (int i = 0; i < stack.padding(); i++) {
            context.child("service", "padding/p" + i, Map.of("command", "serve", "instances", 0));
        }
        var instances = context.children().stream()
                .flatMap(child -> child.instances().stream())
                .toList();
        var first = instances.stream().filter(ChildInstance::ready).findFirst();
        context.requested("greet")
                .flatMap(arguments -> first.flatMap(
                        one -> context.run(one, "echo", arguments.path("name").asText())))
                .ifPresent(outcome -> context.report("greet", Action.Result.done(outcome.output())));
        context.requested("pass")
                .flatMap(arguments -> context.act(
                        context.children().getFirst(), arguments.path("name").asText(), Map.of()))
                .ifPresent(outcome -> context.report(
                        "pass",
                        outcome.succeeded()
                                ? Action.Result.done(outcome.output())
                                : Action.Result.failed(outcome.error())));
        var tasks = instances.stream().map(one -> one.task().value()).toList();
        return new Status(
                tasks,
                tasks.equals(status.instances())
                        ? status.changedAt()
                        : context.now().toString(),
                context.children().stream()
                        .filter(Child::modified)
                        .map(Child::id)
                        .toList(),
                first.filter(any -> stack.probeEvery().isPositive())
                        .flatMap(one -> context.probe(one, stack.probeEvery(), "probe"))
                        .map(Outcome::output)
                        .orElse(""),
                instances.stream()
                        .flatMap(one -> one.stop().stream())
                        .map(stop -> stop.reason().name())
                        .distinct()
                        .collect(Collectors.joining(" ")));
    }

    @Override
    protected List<ChildInstance> allowStops(List<ChildInstance> waiting, Status status, Context context) {
        return waiting.stream()
                .filter(one -> context.probe(one, Duration.ofSeconds(1), "prepare")
                        .filter(Outcome::succeeded)
                        .isPresent())
                .toList();
    }
}

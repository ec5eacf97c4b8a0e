package io.moorage.workload.operator;

import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.OwnerRecord.Sweep;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The standard actions {@code restart} and {@code kill} of an operator's workload, which pass the action to one child after another. */
final class Sweeps {
    private final String owner;
    private final Children children;
    private final RequestRunner runner;

    /** The progress of one action, and what to tell the user. */
    record Step(String action, Sweep sweep, Action.Result result) {}

    Sweeps(String owner, Children children, RequestRunner runner) {
        this.owner = owner;
        this.children = children;
        this.runner = runner;
    }

    /** Returns the children that have tasks. A finished job does not run again. */
    List<String> targets() {
        return children.of(owner).stream()
                .filter(child -> child.declared() && !children.instances(child).isEmpty())
                .map(ChildRecord::name)
                .toList();
    }

    /** Requests the next action of each sweep, and returns their progress. */
    List<Step> advance(Map<String, Sweep> sweeps, Instant now) {
        runner.receive(now);
        var steps = sweeps.entrySet().stream()
                .map(sweep -> step(sweep.getKey(), sweep.getValue()))
                .toList();
        runner.request(steps.stream()
                .filter(step -> step.result().state() == Action.State.RUNNING
                        && !step.sweep().accepted())
                .map(step -> request(step.action(), step.sweep().left().getFirst()))
                .toList());
        return steps;
    }

    private Step step(String action, Sweep sweep) {
        if (sweep.left().isEmpty()) {
            return new Step(
                    action, sweep, Action.Result.done(action.equals("kill") ? "Killed its tasks." : "Restarted."));
        }
        var name = sweep.left().getFirst();
        var outcome = runner.results().stream()
                .filter(result -> result.request().equals(request(action, name)))
                .map(OperatorInput.Result::outcome)
                .findFirst();
        boolean accepted =
                sweep.accepted() || outcome.filter(Outcome::succeeded).isPresent();
        var child = children.find(name)
                .filter(found -> found.owner().equals(owner) && found.declared())
                .map(found -> children.view(found, Set.of()));
        if (child.isEmpty() || (accepted && (action.equals("kill") || isAtRest(child.get())))) {
            return step(action, new Sweep(sweep.left().subList(1, sweep.left().size()), false));
        }
        var failure = accepted
                ? child.filter(seen -> seen.current() && seen.state() == Workload.State.FAILED)
                        .map(Child::message)
                : outcome.map(Outcome::error);
        return new Step(
                action,
                new Sweep(sweep.left(), accepted),
                failure.map(cause -> Action.Result.failed(name + ": " + cause))
                        .orElseGet(() -> Action.Result.running("Waiting for %s.".formatted(name))));
    }

    private static boolean isAtRest(Child child) {
        return child.ready() || (child.current() && child.state() == Workload.State.RUNNING);
    }

    private static OperatorOutput.Request request(String action, String child) {
        return new OperatorOutput.Request(child, action, JsonText.object(), 0);
    }
}

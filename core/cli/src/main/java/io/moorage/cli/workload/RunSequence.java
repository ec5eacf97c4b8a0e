package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.kind.ReportFollower;
import io.moorage.cli.workload.kind.Submission;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Submits the definitions of one {@code moor run} in their order, and waits for them. */
final class RunSequence {
    /** One definition, with the workloads that it waits for. */
    record Step(Definition definition, Submission submission, AfterField.Waits waits) {}

    private final Verb verb;
    private final Outage outage;
    private final Duration timeout;
    private final List<Step> steps;
    private final IdentityHashMap<Definition, Submission> submitted = new IdentityHashMap<>();
    private final IdentityHashMap<Definition, JsonNode> results = new IdentityHashMap<>();

    RunSequence(Verb verb, Outage outage, Duration timeout, List<Step> steps) {
        this.verb = verb;
        this.outage = outage;
        this.timeout = timeout;
        this.steps = steps;
    }

    List<Submission> submissions() {
        return steps.stream().map(Step::submission).toList();
    }

    /** Validates every definition before submitting any, and waits early only for the workloads that another one needs. */
    List<JsonNode> apply() throws InterruptedException {
        var first = steps.getFirst();
        if (steps.size() == 1 && first.waits().existing().isEmpty()) {
            return List.of(first.submission().run(repeating(first.definition())));
        }
        steps.forEach(step -> repeat(step.submission()::validate));
        for (var step : steps) {
            for (var sibling : step.waits().siblings()) {
                await(sibling);
            }
            for (var other : step.waits().existing()) {
                ReportFollower.awaitReady(verb, other.client(), other.id(), timeout, () -> false);
            }
            repeating(step.definition()).accept(step.submission()::submit);
            submitted.put(step.definition(), step.submission());
        }
        for (var step : steps) {
            await(step.definition());
        }
        return steps.stream()
                .map(step -> Objects.requireNonNull(results.get(step.definition())))
                .toList();
    }

    private void await(Definition definition) throws InterruptedException {
        if (!results.containsKey(definition)) {
            results.put(
                    definition,
                    Objects.requireNonNull(submitted.get(definition)).await());
        }
    }

    private Consumer<Runnable> repeating(Definition definition) {
        return definition.runsAtEachSubmission() ? Runnable::run : this::repeat;
    }

    private void repeat(Runnable step) {
        outage.bridge(() -> {
            step.run();
            return true;
        });
    }
}

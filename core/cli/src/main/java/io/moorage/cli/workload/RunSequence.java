package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.importers.JointDeployment;
import io.moorage.cli.workload.importers.OlderSubmissions;
import io.moorage.cli.workload.kind.ChangeOptions;
import io.moorage.cli.workload.kind.FiniteWork;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.NativeRun;
import io.moorage.cli.workload.kind.ReportFollower;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Submits definitions that do not become an application one by one, in their order, and waits for them. */
final class RunSequence {
    /** One definition, with the workloads that it waits for. */
    private record Step(Definition definition, Submission submission, AfterField.Waits waits) {}

    /** The flags that apply to every definition. */
    record Flags(
            ChangeOptions options,
            boolean replace,
            boolean takeOver,
            Optional<Duration> watch,
            Map<String, String> variables) {}

    private final AskingVerb verb;
    private final Outage outage;
    private final Duration timeout;
    private final List<Step> steps;
    private final IdentityHashMap<Definition, Submission> submitted = new IdentityHashMap<>();
    private final IdentityHashMap<Definition, JsonNode> results = new IdentityHashMap<>();

    private RunSequence(AskingVerb verb, Outage outage, Duration timeout, List<Step> steps) {
        this.verb = verb;
        this.outage = outage;
        this.timeout = timeout;
        this.steps = steps;
    }

    /** Prepares the submissions, and changes nothing on the master. */
    static RunSequence of(AskingVerb verb, List<Definition> definitions, Flags flags, Outage outage) {
        var master = verb.master();
        var after = new AfterField(master, definitions);
        var prerequisites = after.prerequisitesOf(definitions);
        var waits = definitions.stream()
                .map(definition -> outage.bridge(() -> after.resolve(definition)))
                .toList();
        var needed = Collections.newSetFromMap(new IdentityHashMap<Definition, Boolean>());
        waits.forEach(each -> needed.addAll(each.siblings()));
        var byKind = definitions.stream()
                .collect(Collectors.groupingBy(
                        Definition::kindName, Collectors.toMap(Definition::id, Function.identity())));
        var sharing = new VolumeSharing(verb, flags.variables());
        var requests = definitions.stream()
                .map(definition -> new RunRequest(
                        verb,
                        definition,
                        byKind.getOrDefault(definition.kindName(), Map.of()),
                        prerequisites.contains(definition),
                        needed.contains(definition) ? flags.options().waiting() : flags.options(),
                        flags.replace(),
                        flags.takeOver(),
                        flags.watch(),
                        sharing.query(definition, definitions)))
                .toList();
        var submissions = outage.bridge(() -> JointDeployment.combine(
                master,
                requests.stream().map(request -> submission(master, request)).toList()));
        return new RunSequence(
                verb,
                outage,
                flags.options().timeout(),
                IntStream.range(0, definitions.size())
                        .mapToObj(i -> new Step(definitions.get(i), submissions.get(i), waits.get(i)))
                        .toList());
    }

    private static Submission submission(MasterClient master, RunRequest request) {
        return OlderSubmissions.of(master, request).orElseGet(() -> {
            var client = KindClient.named(master, request.definition().kindName());
            return new NativeRun(client, request, new FiniteWork(client, request));
        });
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
                ReportFollower.awaitReady(verb, other.client(), other.id(), timeout);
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
        return definition.has(Definition.Trait.RUNS_AT_EACH_SUBMISSION) ? Runnable::run : this::repeat;
    }

    private void repeat(Runnable step) {
        outage.bridge(() -> {
            step.run();
            return true;
        });
    }
}

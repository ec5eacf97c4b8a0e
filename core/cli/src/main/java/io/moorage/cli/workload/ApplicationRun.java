package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.WorkloadIds;
import io.moorage.api.tenancy.Environment;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.PartResults;
import io.moorage.cli.workload.kind.Release;
import io.moorage.cli.workload.kind.ReleaseFollower;
import io.moorage.cli.workload.local.JobOutputs;
import io.moorage.cli.workload.local.PreparationJobs;
import io.moorage.cli.workload.prepare.Preparations;
import io.moorage.cli.workload.prepare.VariableFiles;
import io.moorage.workload.child.Owner;
import io.moorage.workload.variables.Variables;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends the definitions of one {@code moor run} to the master as a release of an application, and follows it. */
final class ApplicationRun {
    private static final Duration DETACH_MAX = Duration.ofSeconds(5);
    private static final Duration DETACH_POLL = Duration.ofMillis(50);

    private final AskingVerb verb;
    private final ObjectNode request;
    private final RunSequence.Flags flags;
    private final Outage outage;
    private final KindClient kind;
    private final String id;
    private final Optional<Environment> environment;
    private final List<PartResults.Part> parts;
    private final VolumeSharing sharing;
    private final VariableFiles variableFiles;
    private boolean repeated;

    /** The {@code request} has the application's own fields. The definitions become its parts. */
    ApplicationRun(
            AskingVerb verb,
            ObjectNode request,
            List<Definition> definitions,
            RunSequence.Flags flags,
            Outage outage,
            VariableFiles variableFiles) {
        this.variableFiles = variableFiles;
        this.verb = verb;
        this.request = request;
        this.flags = flags;
        this.outage = outage;
        kind = outage.bridge(() -> KindClient.named(verb.master(), Release.KIND));
        id = request.path("id").asText();
        environment = Environment.ofId(id);
        sharing = new VolumeSharing(verb, flags.variables());
        parts = definitions.stream()
                .map(definition -> new PartResults.Part(
                        definition,
                        environment.map(copy -> copy.copyId(definition.id())).orElse(definition.id())))
                .toList();
    }

    /** Returns whether a part belongs to a directory or another owner, other than the application of a plain file. */
    boolean hasOwnedPart() {
        var own = PartResults.byKey(kind.find(id).stream()
                .flatMap(report -> report.json().path("children").valueStream()));
        return parts.stream()
                .filter(part -> !own.containsKey(part.key()))
                .map(part -> stored(part.definition().kindName(), part.id())
                        .path("source")
                        .asText())
                .distinct()
                .anyMatch(source -> !source.isEmpty()
                        && Owner.ofSource(source)
                                .filter(owner -> owner.kind().equals(Release.KIND))
                                .filter(owner -> stored(Release.KIND, owner.id())
                                        .path("shared")
                                        .asBoolean())
                                .isEmpty());
    }

    /** Completes the request, and uploads the local files unless this is a dry run. */
    void prepare(boolean dryRun) throws InterruptedException {
        prepare(dryRun, this::probedRoles);
    }

    /**
     * Completes the request in the job that reads an archive. Its token may have fewer rights than the submitter, so it makes
     * no dry run. Its directory is another one each time.
     */
    void prepareUnchecked() throws InterruptedException {
        prepare(false, () -> {
            var own = LocalBundle.defaultRole(verb.master());
            return part -> part.definition()
                    .json()
                    .optional("role")
                    .map(named -> new Role(named.asText()))
                    .map(role -> environment.map(copy -> copy.role(role)).orElse(role))
                    .map(Role::value)
                    .orElse(own);
        });
        request.path("parts").forEach(part -> ((ObjectNode) part).remove("x-directory"));
    }

    /** Returns the IDs of the application's workloads that are not among the parts, other than the job that runs this command. */
    List<String> obsolete() {
        var children = PartResults.byKey(kind.find(id).stream()
                .flatMap(report -> report.json().path("children").valueStream()));
        var defined = parts.stream().map(PartResults.Part::key).collect(Collectors.toSet());
        var task = verb.invocation().variable("MESOS_TASK_ID").orElse("");
        return children.keySet().stream()
                .filter(key -> !defined.contains(key))
                .map(PartResults::idOf)
                .filter(child -> !task.startsWith(WorkloadIds.flat(child) + "."))
                .map(child ->
                        environment.flatMap(copy -> copy.originalId(child)).orElse(child))
                .sorted()
                .toList();
    }

    ObjectNode request() {
        return request;
    }

    private void prepare(boolean dryRun, Supplier<Function<PartResults.Part, String>> findRoles)
            throws InterruptedException {
        var definitions = parts.stream().map(PartResults.Part::definition).toList();
        var after = new AfterField(verb.master(), definitions);
        outage.bridge(() -> {
            // This error lists the kinds that the caller may use.
            definitions.stream()
                    .map(Definition::kindName)
                    .distinct()
                    .forEach(name -> KindClient.named(verb.master(), name));
            definitions.forEach(after::qualify);
            addAdopted();
            return true;
        });
        var preparations = new Preparations(
                verb, verb.master(), new PreparationJobs(verb, verb.master()), dryRun, false, variableFiles);
        var local = parts.stream()
                .filter(part -> preparations.hasLocalInputs(part.definition()))
                .toList();
        if (!local.isEmpty()) {
            var roles = findRoles.get();
            for (var part : local) {
                preparations.resolvePart(part.definition(), part.id(), roles.apply(part));
            }
        }
        request.set("parts", write(part -> part.notation().withVariables(part)));
    }

    /** Validates the parts before anything is uploaded, and has the master choose their roles. */
    private Function<PartResults.Part, String> probedRoles() {
        request.set("parts", write(part -> {
            var stubbed = part.json().deepCopy();
            Preparations.stub(stubbed);
            return (ObjectNode) Variables.escape(stubbed);
        }));
        var probe = send(true);
        var plans = PartResults.byKey(probe.path("children").valueStream());
        return part -> Optional.ofNullable(plans.get(part.key()))
                .orElseGet(() -> stored(part.definition().kindName(), part.id()))
                .path("role")
                .asText(probe.path("role").asText(Role.DEFAULT.value()));
    }

    private ArrayNode write(Function<Definition, ObjectNode> writer) {
        var written = request.arrayNode();
        for (var part : parts) {
            var json = writer.apply(part.definition());
            sharing.directory(part.definition()).ifPresent(directory -> json.put("x-directory", directory));
            written.add(json);
        }
        return written;
    }

    /** Adds the workloads that the same files created before they were an application. */
    private void addAdopted() {
        if (!request.has("formerSource") || !kind.view(id, "definition").notFound()) {
            return;
        }
        var adopted = new LinkedHashSet<JsonNode>();
        var source = MasterClient.query(request.get("formerSource").asText());
        for (var other : KindClient.all(verb.master(), loading -> {
            throw loading;
        })) {
            var answer = other.view("", "sources&source=" + source);
            // A kind without the format has no such view.
            if (!answer.invalid()) {
                answer.orFail(
                                "Cannot list the workloads of kind '%s'.".formatted(other.name()),
                                "Fix the error above and retry.")
                        .json()
                        .path("ids")
                        .forEach(found -> adopted.add(stored(other.name(), found.asText())));
            }
        }
        adopted.removeIf(JsonNode::isEmpty);
        if (!adopted.isEmpty()) {
            request.putArray("adopt").addAll(adopted);
        }
    }

    /** Returns the definition of a workload, or a missing node. */
    private JsonNode stored(String kindName, String workload) {
        var answer = KindClient.at(verb.master(), kindName).view(workload, "definition");
        if (answer.unavailable()) {
            answer.orFail("Cannot read '%s:%s'.".formatted(kindName, workload), "Retry.");
        }
        return answer.json().path("definition");
    }

    /** Has the master validate the request. */
    PartResults plan() {
        return new PartResults(verb, parts, send(true));
    }

    /** Submits the request, and returns the results of the parts. {@code accepted} runs before the wait. */
    List<JsonNode> apply(Consumer<PartResults> accepted) throws InterruptedException {
        var response = send(false);
        var results = new PartResults(verb, parts, response);
        results.accepted(kind.reference(id));
        accepted.accept(results);
        long submission = response.path("submission").asLong();
        if (flags.options().detach()) {
            awaitFirstParts(results, submission);
            return results.detach(kind.reference(id));
        }
        var keys = Stream.concat(parts.stream().map(PartResults.Part::key), results.removed().stream());
        var outputs = new JobOutputs(verb, verb.master(), keys.collect(Collectors.toSet()));
        // An attempt whose response was lost may have started the release.
        var changed = new AtomicBoolean(repeated || response.path("changed").asBoolean());
        var options = results.deadline().map(flags.options()::outlasting).orElse(flags.options());
        var release = new ReleaseFollower(verb, kind, id, submission, options, state -> {
                    changed.compareAndSet(false, state.isInProgress());
                    outputs.copy(state);
                    results.announce(state);
                })
                .await();
        var own = changed.get() ? release : new Release(release.application(), MissingNode.getInstance());
        own.requireSuccess();
        var outcomes = outage.bridge(() -> results.conclude(own));
        verb.say(own.result());
        return outcomes;
    }

    /** Waits a moment for the parts that need nothing else, so that the user's next command finds them. */
    private void awaitFirstParts(PartResults results, long submission) throws InterruptedException {
        long end = System.nanoTime() + DETACH_MAX.toNanos();
        while (results.awaitsIndependentPart() && System.nanoTime() - end < 0) {
            var release = outage.bridge(() -> kind.find(id)).map(report -> Release.of(report, submission));
            release.ifPresent(results::announce);
            if (release.isEmpty() || release.get().hasEnded() || release.get().waitsForJob()) {
                return;
            }
            Thread.sleep(DETACH_POLL);
        }
    }

    private JsonNode send(boolean dryRun) {
        var attempts = new AtomicInteger();
        var response = outage.bridge(() -> {
            attempts.incrementAndGet();
            return check(kind.put("dryRun=" + dryRun, request)).json();
        });
        repeated = attempts.get() > 1;
        return response;
    }

    private static String remedy(Answer answer, String child) {
        if (child.isEmpty() && answer.reason().contains("in use in another role")) {
            return "The names of applications are unique in the cluster. Choose another with --source.";
        }
        return answer.reason().contains("It belongs to")
                ? "To move it to this application, pass --take-over."
                : "Fix the error above and retry.";
    }

    private Answer check(Answer answer) {
        var child = answer.json().path("child").asText();
        var remedy = remedy(answer, child);
        return parts.stream()
                .filter(part -> part.key().equals(child)
                        || new PartResults.Part(
                                        part.definition(), part.definition().id())
                                .key()
                                .equals(child))
                .findFirst()
                .map(part -> Rejections.check(
                        answer,
                        part.definition(),
                        "Cannot run '%s' from '%s'."
                                .formatted(part.reference(), part.definition().file()),
                        remedy))
                .orElseGet(() -> answer.orFail("Cannot run '%s'.".formatted(kind.reference(id)), remedy));
    }
}

package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.volumes.named.VolumeNotes;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Submits a definition in the format {@code moorage: 1}, of any kind. */
public final class NativeRun implements Submission {
    /** The part that differs between kinds. */
    @FunctionalInterface
    public interface Outcome {
        /** Reports the outcome of a submission, waiting for it unless detached. Returns the result for JSON output. */
        JsonNode await(Submitted submitted) throws InterruptedException;

        /** Is called right after the master has accepted the definition. Other workloads may be awaited before this one. */
        default void accepted(String id) {}

        /** Is called if the master already had the definition, which need not mean that there is nothing to do. */
        default void unchanged(String id) {}

        /** Returns a sentence on what {@link #unchanged} would start. */
        default Optional<String> previewUnchanged(String id) {
            return Optional.empty();
        }
    }

    /** A definition that the master has accepted. {@code complete} has all its defaults if the kind is bundled. */
    public record Submitted(KindClient kind, String id, boolean created, boolean changed, ObjectNode complete) {
        /** Returns why a task is too large for every agent. */
        public Optional<String> neverFits() {
            return changed ? new Cluster(kind.master()).neverFitsNative(complete) : Optional.empty();
        }
    }

    private final KindClient kind;
    private final RunRequest request;
    private final Verb verb;
    private final Definition definition;
    private final Outcome outcome;
    private JsonNode response = Json.object();
    private boolean sent;
    private boolean changed;
    private boolean unchanged;
    private boolean neverFits;

    public NativeRun(KindClient kind, RunRequest request, Outcome outcome) {
        this.kind = kind;
        this.request = request;
        this.outcome = outcome;
        verb = request.verb();
        definition = request.definition();
    }

    @Override
    public void validate() {
        var json = definition.json().deepCopy();
        var restored = Json.object();
        var after = Json.texts(json.path("after"));
        if (!definition.has(Definition.Trait.PATH_ID) && omitPending(json, after)) {
            after.forEach(restored.putArray("after")::add);
        }
        if (json.path("schedule") instanceof ObjectNode schedule && omitPending(schedule, definition.prerequisites())) {
            restored.set("schedule", complete(definition).path("schedule"));
            if (!schedule.has("after")) {
                schedule.put("at", "@daily");
            }
        }
        response = send(json, true);
        if (!restored.isEmpty() && response instanceof ObjectNode plan) {
            plan.put("changed", true).withObjectProperty("after").setAll(restored);
        }
    }

    /** Leaves out the workloads that do not exist yet, but will when this one is submitted. Returns whether there are any. */
    private boolean omitPending(ObjectNode holder, List<String> references) {
        var known = references.stream()
                .filter(id -> id.equals(definition.id())
                        || !request.siblings().containsKey(id)
                        || !kind.view(id, "definition").notFound())
                .toList();
        if (known.size() < references.size()) {
            holder.remove("after");
            known.forEach(id -> holder.withArrayProperty("after").add(id));
        }
        return known.size() < references.size();
    }

    @Override
    public JsonNode preview() {
        validate();
        printWarnings();
        boolean exists = response.has("before");
        var dropped = droppedSchedule();
        dropped.ifPresent(scheduled -> verb.say("- " + scheduled.reference(id())));
        boolean edited = response.path("changed").asBoolean();
        var repeated = exists && !edited ? outcome.previewUnchanged(id()) : Optional.<String>empty();
        boolean differs = edited || dropped.isPresent() || repeated.isPresent();
        var never = new Submitted(kind, id(), !exists, differs, response.withObjectProperty("after")).neverFits();
        neverFits = never.isPresent();
        return printPlan(verb, kind.master(), definition, id(), response, exists, differs, repeated, never);
    }

    /** Prints the response to a dry run, and returns it for JSON output. {@code repeated} says what would run although unchanged. */
    static JsonNode printPlan(
            Verb verb,
            MasterClient master,
            Definition definition,
            String id,
            JsonNode plan,
            boolean exists,
            boolean differs,
            Optional<String> repeated,
            Optional<String> never) {
        var json = Json.object()
                .put("kind", definition.kindName())
                .put("id", id)
                .put("exists", exists)
                .put("changed", differs)
                .put("validated", true);
        var changes = Changes.NONE;
        if (!exists) {
            JsonNode given = definition.json().deepCopy().without(List.of(FieldTable.MARKER, "kind"));
            changes = Changes.ofUpdate(master, Json.object(), given);
        } else if (differs && plan.has("before")) {
            changes = Changes.ofDryRun(master, plan, definition.json());
        }
        changes.print(verb, (exists ? (differs ? "~ " : "= ") : "+ ") + definition.kindName() + ":" + id, json);
        repeated.ifPresent(sentence -> verb.say("  " + sentence));
        if (plan.path("converted").asBoolean()) {
            verb.say("  Would change from the older syntax to the format 'moorage: 1'.");
        }
        never.ifPresent(why -> verb.say("Cannot be placed on any agent: " + why));
        never.ifPresent(why -> json.put("whyNot", why));
        return json.put("fits", never.isEmpty());
    }

    @Override
    public boolean neverFits() {
        return neverFits;
    }

    @Override
    public void submit() {
        // An attempt whose response was lost may have made the change.
        changed = sent && !unchanged;
        sent = true;
        response = send(definition.json(), false);
        changed |= response.path("changed").asBoolean();
        unchanged = !changed;
        outcome.accepted(id());
        boolean created = response.path("created").asBoolean();
        verb.say((created ? "Created %s." : changed ? "Updated %s." : "%s is unchanged.").formatted(reference()));
        printWarnings();
        droppedSchedule().ifPresent(scheduled -> {
            scheduled
                    .delete(id())
                    .orFail("Cannot remove the schedule of '%s'.".formatted(id()), "Fix the error above and retry.");
            verb.say("Removed %s, because the file has no schedule any more.".formatted(scheduled.reference(id())));
        });
        if (unchanged) {
            outcome.unchanged(id());
        }
        if (created) {
            warnOfOtherKept(verb, kind.master(), id(), definition);
        }
    }

    /** Warns if a new workload starts with empty volumes although an earlier one has left data. */
    static void warnOfOtherKept(Verb verb, MasterClient master, String id, Definition definition) {
        if (definition.json().findValues("volumes").stream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(volume -> volume.isTextual() || (volume.has("size") && !volume.has("name")))) {
            new VolumeCommands(verb, master).warnOfOtherKept(id, definition.json());
        }
    }

    @Override
    public JsonNode await() throws InterruptedException {
        var role = response.path("role").asText("*");
        var submitted = new Submitted(
                kind,
                id(),
                response.path("created").asBoolean(),
                changed,
                complete(definition).put("role", role));
        var result = response.has("version") ? awaitRollout(submitted) : outcome.await(submitted);
        VolumeNotes.ofDefinition(verb, kind.master(), role, definition.json()).warnOfProblems();
        return result;
    }

    /** Returns the kind of schedules if it still has this job, whose file has lost its schedule. */
    private Optional<KindClient> droppedSchedule() {
        if (definition.links().replaces().isEmpty()) {
            return Optional.empty();
        }
        var scheduled = KindClient.all(kind.master(), loading -> {}).stream()
                .filter(one -> definition.links().replaces().contains(one.name()))
                .findFirst();
        if (scheduled.isEmpty()) {
            return scheduled;
        }
        var answer = scheduled.get().view(id(), "definition");
        if (!answer.ok() || answer.json().path("converted").asBoolean()) {
            return Optional.empty();
        }
        var stored = answer.json().path("complete");
        boolean sameOwner =
                stored.path("role").asText("*").equals(response.path("role").asText("*"))
                        && (!stored.has("source")
                                || !definition.json().has("source")
                                || stored.get("source").equals(definition.json().get("source")));
        return scheduled.filter(any -> sameOwner);
    }

    private JsonNode awaitRollout(Submitted submitted) throws InterruptedException {
        submitted.neverFits().ifPresent(why -> {
            throw FailedException.refused(
                    "'%s' cannot be placed on any agent.".formatted(id()),
                    why,
                    "Request fewer resources and retry, or add a larger agent. To remove it, run 'moor rm %s'."
                            .formatted(id()));
        });
        var complete = submitted.complete();
        // A check shows sooner than the watch whether a task works.
        boolean checked = Definition.tasks(complete).stream()
                .anyMatch(task ->
                        task.path("health").isObject() || task.path("ready").isObject());
        var watch = request.requestedWatch().orElse(checked || !changed ? Duration.ZERO : request.watch());
        var options = Units.duration(complete.at("/update/timeout").asText())
                .filter(deadline -> changed && !submitted.created())
                .map(request.options()::outlasting)
                .orElse(request.options());
        var goal = new RolloutFollower.Goal(
                response.path("version").asText(),
                changed,
                watch,
                changed ? complete.at("/update/failures").asInt() : 0);
        var current = new Outage(kind.master(), options.timeout(), verb::say).bridge(() -> kind.findDefined(id()));
        return RolloutFollower.followRun(
                        request.withOptions(options),
                        current.map(WorkloadReport::client).orElse(kind),
                        id(),
                        current.filter(any -> !submitted.created()),
                        goal)
                .output(verb, "run");
    }

    static ObjectNode complete(Definition definition) {
        return BundledFields.find(definition.json().path("kind").asText())
                .map(table -> table.read(definition.json(), new Problems(Dialect.NATIVE))
                        .json())
                .orElseGet(Json::object);
    }

    private String reference() {
        return definition.reference(id());
    }

    /** Returns the ID as the master spells it, once the definition has been validated or submitted. */
    private String id() {
        return response.path("id").asText(definition.id());
    }

    private void printWarnings() {
        DnsNames.warningsIn(response).forEach(verb::warn);
    }

    private JsonNode send(JsonNode json, boolean dryRun) {
        var answer = kind.put(
                "dryRun=%b&force=%b&takeOver=%b&include=rollout%s"
                        .formatted(dryRun, request.options().force(), request.takeOver(), request.volumeSharing()),
                json);
        var remedy = answer.conflict() && answer.json().has("deployments")
                ? "Wait for the current deployment ('moor deployments'), or override it with --force."
                : "Fix the error above and retry.";
        return Rejections.check(
                        answer,
                        definition,
                        "Cannot run '%s' from '%s'.".formatted(reference(), definition.file()),
                        remedy)
                .json();
    }
}

package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.volumes.VolumeCommands;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Submits a definition that names its {@code kind} to the plugin that serves the kind. */
public final class KindRun implements Submission {
    private final RunRequest request;
    private final Verb verb;
    private final Definition definition;
    private final KindClient kind;
    private final VolumeCommands volumes;
    private final boolean needsSibling;
    private final Set<String> warned = new HashSet<>();
    private String id;

    /** The submitted version of a workload that has a rollout. */
    private String version = "";

    private Optional<WorkloadReport> earlier = Optional.empty();

    /** Whether the workload was absent before the first attempt to submit it. */
    private Optional<Boolean> isNew = Optional.empty();

    public KindRun(MasterClient master, RunRequest request) {
        this.request = request;
        verb = request.verb();
        definition = request.definition();
        kind = KindClient.named(master, definition.kindName());
        volumes = new VolumeCommands(verb, master);
        id = definition.id();
        needsSibling = definition.prerequisites().stream()
                .anyMatch(other -> request.siblings().containsKey(other)
                        && kind.find(other).isEmpty());
    }

    @Override
    public void validate() {
        if (!needsSibling) {
            send(true);
        }
    }

    @Override
    public JsonNode preview() {
        validate();
        if (needsSibling) {
            verb.warn("'%s' was not validated: it depends on a job that does not exist yet.".formatted(id));
        }
        var current = stored();
        var stored = current.orElse(Json.object());
        var diff = Changes.ofUpdate(
                kind.master(), stored, definition.inStoredSpelling(request.replace() ? Json.object() : stored));
        var json = Json.object()
                .put("kind", kind.name())
                .put("id", id)
                .put("exists", current.isPresent())
                .put("validated", !needsSibling);
        return diff.print(verb, (current.isPresent() ? "~ " : "+ ") + kind.reference(id), json);
    }

    @Override
    public void submit() {
        if (isNew.isEmpty()) {
            earlier = kind.find(id);
            isNew = Optional.of(earlier.isEmpty());
        } else if (isNew.get() && stored().isPresent()) {
            submittedOtherwise(true);
            return;
        }
        var result = send(false);
        version = result.path("version").asText();
        printSubmitted(result.path("created").asBoolean());
    }

    /** Reports a submission that was sent in another way, or whose response was lost. */
    public void submittedOtherwise(boolean created) {
        earlier = kind.find(id);
        version = earlier.flatMap(WorkloadReport::rollout).map(Rollout::version).orElse("");
        printSubmitted(created);
        kind.warnings(id, false).stream().filter(warned::add).forEach(verb::warn);
    }

    /** Returns the definition that the master has stored. */
    public Optional<JsonNode> stored() {
        return kind.find(id).map(found -> found.json().path("definition"));
    }

    private void printSubmitted(boolean created) {
        verb.say("%s %s.".formatted(created ? "Created" : "Updated", kind.reference(id)));
        if (created) {
            volumes.warnOfKept(id, definition.json());
        }
    }

    @Override
    public JsonNode await() throws InterruptedException {
        if (version.isEmpty()) {
            return await(request, kind, id);
        }
        var goal = new RolloutFollower.Goal(version, false, request.watch(), 0);
        return RolloutFollower.followRun(request, kind, id, earlier, goal).stableJson();
    }

    /** Returns the report once the deployment that the workload shares with others has ended, unless detached. */
    public JsonNode awaitDeployment() throws InterruptedException {
        return RolloutFollower.followChange(verb, kind.get(id), request.options())
                .stableJson();
    }

    /** Follows a submitted workload by its report, unless detached. */
    public static JsonNode await(RunRequest request, KindClient kind, String id) throws InterruptedException {
        var verb = request.verb();
        if (request.options().detach()) {
            request.printDetached(kind.reference(id));
            return kind.get(id).json();
        }
        var workload =
                ReportFollower.awaitReady(verb, kind, id, request.options().timeout());
        if (!workload.json().has("result")) {
            workload.usage().forEach(verb::say);
        }
        return workload.json();
    }

    private JsonNode send(boolean dryRun) {
        var result = Rejections.check(
                        kind.submit(definition.json(), dryRun, request.options().force(), request.replace()),
                        definition,
                        "Cannot run '%s' from '%s'.".formatted(kind.reference(id), definition.file()),
                        "Fix the error above and retry.")
                .json();
        id = result.path("id").asText(id);
        DnsNames.warningsIn(result).stream().filter(warned::add).forEach(verb::warn);
        return result;
    }
}

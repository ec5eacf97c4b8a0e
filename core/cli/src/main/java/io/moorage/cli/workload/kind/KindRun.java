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
    private final RunHooks hooks;
    private final Set<String> warned = new HashSet<>();
    private String id;

    /** Whether the workload was absent before the first attempt to submit it. */
    private Optional<Boolean> isNew = Optional.empty();

    public KindRun(MasterClient master, RunRequest request, RunHooks hooks) {
        this.hooks = hooks;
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
        var diff = FieldDiff.between(stored, definition.inStoredSpelling(request.replace() ? Json.object() : stored));
        var json = Json.object()
                .put("kind", kind.name())
                .put("id", id)
                .put("exists", current.isPresent())
                .put("validated", !needsSibling);
        hooks.warn(id);
        return FieldDiff.print(verb, (current.isPresent() ? "~ " : "+ ") + kind.reference(id), diff, json);
    }

    @Override
    public void submit() {
        if (isNew.isEmpty()) {
            isNew = Optional.of(stored().isEmpty());
        } else if (isNew.get() && stored().isPresent()) {
            printSubmitted(true);
            return;
        }
        printSubmitted(send(false).path("created").asBoolean());
    }

    /** Returns the definition that the master has stored. */
    public Optional<JsonNode> stored() {
        return kind.find(id).map(found -> found.json().path("definition"));
    }

    /** Reports a submission, which may also have been sent in another way. */
    public void printSubmitted(boolean created) {
        verb.say("%s %s.".formatted(created ? "Created" : "Updated", kind.reference(id)));
        if (created) {
            volumes.warnOfKept(id, definition.json());
        }
        hooks.warn(id);
    }

    @Override
    public JsonNode await() throws InterruptedException {
        return await(request, kind, id, hooks);
    }

    /** Follows a submitted workload by its report, unless detached. */
    public static JsonNode await(RunRequest request, KindClient kind, String id, RunHooks hooks)
            throws InterruptedException {
        var verb = request.verb();
        if (request.options().detach()) {
            request.printDetached(kind.reference(id));
            return kind.get(id).json();
        }
        var workload =
                ReportFollower.awaitReady(verb, kind, id, request.options().timeout(), () -> hooks.onHold(id), hooks);
        workload.suspension().ifPresentOrElse(verb::say, () -> hooks.finish(id));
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
        Json.texts(result.path("warnings")).stream().filter(warned::add).forEach(verb::warn);
        return result;
    }
}

package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.PassedVariables;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.service.FieldDiff;
import java.util.Set;

/** Submits a definition that names its {@code kind} to the plugin that serves the kind. */
final class KindRun implements Submission {
    private final AskingVerb verb;
    private final KindClient kind;
    private final Definition definition;
    private final Options options;
    private final boolean needsSibling;
    private String id;

    KindRun(AskingVerb verb, MasterClient master, Definition definition, Options options, Set<String> siblings) {
        this.verb = verb;
        this.definition = definition;
        this.options = options;
        if (definition.kind() == Definition.Kind.OTHER) {
            PassedVariables.expand(definition.json(), verb.surroundings().environment(), verb::warn);
        }
        kind = KindClient.named(master, definition.kindName());
        id = definition.id();
        needsSibling = definition.prerequisites().stream()
                .anyMatch(other -> siblings.contains(other) && kind.find(other).isEmpty());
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
        var current = kind.find(id);
        var diff = FieldDiff.between(
                current.map(found -> found.json().path("definition")).orElse(Json.object()),
                definition.json().deepCopy().without("kind"));
        verb.say("%s %s".formatted(current.isPresent() ? "~" : "+", kind.reference(id)));
        diff.forEach(entry -> verb.say(entry.line()));
        var json = Json.object()
                .put("kind", kind.name())
                .put("id", id)
                .put("exists", current.isPresent())
                .put("validated", !needsSibling);
        json.putArray("changes").addAll(diff.stream().map(FieldDiff.Entry::json).toList());
        return json;
    }

    @Override
    public void submit() {
        boolean created = send(false).path("created").asBoolean();
        verb.say("%s %s.".formatted(created ? "Created" : "Updated", kind.reference(id)));
    }

    @Override
    public JsonNode await() throws InterruptedException {
        if (options.detach()) {
            verb.say("Check progress with 'moor describe %s%s'.".formatted(kind.reference(id), verb.sameMaster()));
            return kind.get(id).json();
        }
        var workload = KindCommands.follower(verb, kind, options.timeout()).await(id);
        workload.usage().forEach(verb::say);
        return workload.json();
    }

    private JsonNode send(boolean dryRun) {
        var result = Rejections.check(
                        kind.submit(definition.json(), dryRun, options.force(), options.replace()),
                        definition,
                        "Cannot run '%s' from '%s'.".formatted(kind.reference(id), definition.file()),
                        "Fix the error above and retry.")
                .json();
        id = result.path("id").asText(id);
        return result;
    }
}

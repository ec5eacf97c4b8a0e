package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ModelSource;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.content.model.ModelRepository;
import io.moorage.content.model.Retries;
import io.moorage.workload.spec.ModelSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Pins each entry of {@code models} to the files that it names now. A workload keeps the commit of a hub's model until the URL,
 * endpoint or revision changes. S3 keeps no such history, so its objects are listed each time.
 */
final class ModelPins implements Preparation {
    private static final int ATTEMPTS_MAX = 3;
    private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

    /** By entry, so that the definitions of one command get the same files. */
    private final Map<JsonNode, String> pins = new HashMap<>();

    @Override
    public Definition.Trait trait() {
        return Definition.Trait.PINS_MODELS;
    }

    @Override
    public boolean appliesTo(ObjectNode task) {
        return task.path(ModelSpec.NAME).isObject()
                && task.path(ModelSpec.NAME).valueStream().anyMatch(ModelPins::isOpen);
    }

    private static boolean isOpen(JsonNode entry) {
        var url = (entry.isTextual() ? entry : entry.path("url")).asText();
        return (url.startsWith(ModelSource.HUB) || url.startsWith(ModelSource.S3))
                && !entry.hasNonNull(ModelSpec.PINNED);
    }

    @Override
    public void stub(ObjectNode task) {
        openEntries(task).forEach(ModelPins::stubEntry);
    }

    private static void stubEntry(ObjectNode entry) {
        entry.put(ModelSpec.PINNED, "0".repeat(ModelSpec.source(entry).onHub() ? 40 : 64));
    }

    @Override
    public void prepare(ObjectNode task, Destination to) throws InterruptedException {
        var account = new ModelAccount(to.verb().invocation());
        for (var entry : openEntries(task)) {
            account.addDefaults(entry);
            var source = ModelSpec.source(entry);
            if (source.problem().isPresent() || source.isPinned()) {
                continue; // The master reports an invalid entry with its position.
            }
            if (!pins.containsKey(entry)) {
                var kept = source.onHub() ? storedEntry(entry, to) : Optional.<JsonNode>empty();
                if (kept.isPresent()) {
                    var commit = kept.get().path(ModelSpec.PINNED).asText();
                    to.verb()
                            .note("Keeping %s at commit %s. Set 'revision' to change it."
                                    .formatted(source.url(), commit));
                    entry.put(ModelSpec.PINNED, commit);
                    continue;
                }
                pins.put(entry.deepCopy(), resolve(entry, account, to));
            }
            entry.put(ModelSpec.PINNED, pins.get(entry));
        }
    }

    private static String resolve(ObjectNode entry, ModelAccount account, Destination to) throws InterruptedException {
        var source = ModelSpec.source(entry);
        var credentials = entry.has("token") ? account.credentials(source) : Optional.<String>empty();
        try {
            var repository = ModelRepository.of(source, credentials, Optional.empty(), account::get);
            var retries = new Retries(
                    ATTEMPTS_MAX,
                    (time, cause) -> TimeUnit.MILLISECONDS.sleep(Math.min(time.toMillis(), PAUSE_MAX.toMillis())));
            var pin = retries.run(() -> repository.pin(entry.path("revision").asText("main")));
            to.verb().note("Pinned %s to %s %s.".formatted(source.url(), source.onHub() ? "commit" : "listing", pin));
            return pin;
        } catch (IOException e) {
            var variables = source.onHub()
                    ? "HF_TOKEN, and HF_ENDPOINT for another hub"
                    : "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and AWS_ENDPOINT_URL for another server";
            throw FailedException.refused(
                    "Cannot pin the model '%s'.".formatted(source.url()),
                    "Listing it failed: " + e.getMessage() + ".",
                    (entry.has("token") ? "The client cannot read secrets, so it uses %s. ".formatted(variables) : "")
                            + (source.onHub()
                                    ? "With a full commit in 'revision', only agents contact the hub."
                                    : "Fix the error above and retry."));
        }
    }

    /** Returns the stored workload's entry for the same revision. */
    private static Optional<JsonNode> storedEntry(JsonNode entry, Destination to) {
        return to.stored().findValues(ModelSpec.NAME).stream()
                .flatMap(JsonNode::valueStream)
                .filter(stored -> stored.has(ModelSpec.PINNED)
                        && Stream.of("url", "endpoint", "revision")
                                .allMatch(field -> stored.path(field)
                                        .asText()
                                        .equals(entry.path(field).asText())))
                .findFirst();
    }

    /** Returns the entries without a pin, after giving them their long form. */
    private static List<ObjectNode> openEntries(ObjectNode task) {
        var models = task.withObjectProperty(ModelSpec.NAME);
        var open = new ArrayList<ObjectNode>();
        for (var entry : List.copyOf(models.properties())) {
            var value = entry.getValue();
            if (isOpen(value)) {
                open.add(
                        value instanceof ObjectNode object
                                ? object
                                : models.putObject(entry.getKey()).put("url", value.asText()));
            }
        }
        return open;
    }
}

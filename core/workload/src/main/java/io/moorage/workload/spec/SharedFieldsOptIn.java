package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.scheduler.ClusterDefaults;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether a service, pod or cron job has the {@link SharedFields}. Release 0.3 ignored these keys, so a cluster that keeps
 * its behavior reads them only in a definition that opts in.
 *
 * @deprecated Only Moorage and its bundled frameworks need this type. Use {@link TaskFields#read}, which reads and
 *     validates the fields of a task.
 */
@Deprecated
@Experimental
public final class SharedFieldsOptIn {
    public static final String FIELD = "sharedFields";

    /** A key that is present in an object of a definition. */
    public record Key(ObjectNode parent, String name) {
        public void remove() {
            parent.remove(name);
        }
    }

    private SharedFieldsOptIn() {}

    /** Removes the keys that this cluster ignores. Calling it again changes nothing. */
    public static void removeIgnored(String kind, JsonNode definition, ClusterDefaults defaults) {
        if (!defaults.hasBehaviorOf04()) {
            keysWithoutOptIn(kind, definition).forEach(Key::remove);
        }
    }

    /** Returns the keys that a cluster with the behavior of 0.3 ignores. */
    public static List<Key> keysWithoutOptIn(String kind, JsonNode definition) {
        if (definition.path(FIELD).asBoolean()) {
            return List.of();
        }
        // A definition that 0.3 could not create has opted in.
        var keys = switch (kind) {
            case "service" ->
                Stream.of("cmd", "args", "container").noneMatch(definition::has)
                                && Stream.of("command", "image").anyMatch(definition::has)
                        ? Stream.<Key>empty()
                        : present(definition, "command", "image", "workdir");
            case "cron" ->
                definition.has("name") ? present(definition, "env", "image", "workdir") : Stream.<Key>empty();
            case "pod" ->
                Stream.concat(
                                Stream.of(definition),
                                definition.path("containers").valueStream())
                        .flatMap(part -> present(part, "workdir"));
            default -> Stream.<Key>empty();
        };
        return keys.filter(key -> !isBundle(key)).toList();
    }

    private static Stream<Key> present(JsonNode node, String... names) {
        return node instanceof ObjectNode parent
                ? Stream.of(names).filter(parent::has).map(name -> new Key(parent, name))
                : Stream.empty();
    }

    /** Only a client that has uploaded the directory sends a bundle's ID. */
    private static boolean isBundle(Key key) {
        return key.name().equals(SharedFields.WORKDIR)
                && BundleManifest.isId(key.parent().get(key.name()).asText());
    }
}

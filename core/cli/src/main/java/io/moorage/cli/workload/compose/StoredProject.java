package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.workload.json.Cursor;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What a cluster already has of a project. It decides whether a file may replace the project's services.
 *
 * @param apps the apps in the project's group in Marathon's syntax, by ID
 * @param definitions returns a service that is stored in the format {@code moorage: 1}, or else a missing node
 */
record StoredProject(Map<String, JsonNode> apps, Function<String, JsonNode> definitions) {
    /** Has the source of a project that is stored as Marathon apps. */
    static final String SOURCE_LABEL = "MOORAGE_COMPOSE_SOURCE";

    /** Keeps 'moor run DIR --prune' in the same directory from removing the project. */
    private static final String SOURCE_PREFIX = "compose:";

    /** Reads a project, or the copies of its services that have {@code suffix} after their IDs. */
    static StoredProject read(MasterClient master, String group, String suffix) {
        var apps = new TreeMap<String, JsonNode>();
        for (var app : apps(master, "?embed=apps.tasks&id=" + MasterClient.query(group + "/"))) {
            var id = app.path("id").asText();
            if (id.startsWith(group + "/") && id.endsWith(suffix)) {
                apps.put(id.substring(0, id.length() - suffix.length()), app);
            }
        }
        var kind = KindClient.named(master, "service");
        var known = new HashMap<String, JsonNode>();
        Function<String, JsonNode> definitions = id -> known.computeIfAbsent(
                id,
                any -> Optional.of(kind.view(id + suffix, "definition"))
                        .filter(answer -> !answer.notFound())
                        .map(answer -> answer.orFail(
                                        "Cannot read '%s'.".formatted(id), "Fix the error above and retry.")
                                .json())
                        .filter(view -> !view.path("converted").asBoolean())
                        .map(view -> view.path("complete"))
                        .orElse(MissingNode.getInstance()));
        return new StoredProject(apps, definitions);
    }

    static List<JsonNode> apps(MasterClient master, String query) {
        return Json.elements(master.get("/v2/apps" + query)
                .orFail("Cannot read the services.", "Run 'moor doctor' to diagnose the problem.")
                .json()
                .path("apps"));
    }

    /** Returns the value of the field {@code source} for a file from this repository or directory. */
    static String source(String origin) {
        var source = SOURCE_PREFIX + origin;
        return source.length() <= Cursor.NAME_LENGTH_MAX
                ? source
                : SOURCE_PREFIX + UUID.nameUUIDFromBytes(origin.getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode app(String id) {
        return apps.getOrDefault(id, MissingNode.getInstance());
    }

    JsonNode definition(String id) {
        return definitions.apply(id);
    }

    /** Returns the agent to which a service is bound, or on which it runs. */
    Optional<String> host(Service service) {
        return HostDirectories.hostIn(service.stored().path("constraints"))
                .or(() -> app(service.id())
                        .path("tasks")
                        .valueStream()
                        .map(task -> task.path("host").asText())
                        .findFirst());
    }

    /** Every Compose service that is stored as a Marathon app has these fields, and few other apps do. */
    private static boolean isFromCompose(JsonNode app) {
        return app.at("/resourceLimits").size() == 2 && app.path("container").has("docker");
    }

    /**
     * Rejects a definition that would replace another project's service, or leave data behind. {@code takeOver} allows only the former.
     *
     * @param origins returns the source of the files for the {@code source} of a stored service, which may name an application
     */
    void checkReplacement(Service service, String source, boolean takeOver, UnaryOperator<String> origins) {
        var stored = service.stored();
        var storedSource = origins.apply(stored.path("source").asText());
        var app = app(service.id());
        var what = "Cannot replace '%s'.".formatted(service.id());
        var old = stored.isMissingNode()
                ? app.path("labels")
                        .optional(SOURCE_LABEL)
                        .map(label -> source(label.asText()))
                        .orElse(app.isMissingNode() || isFromCompose(app) ? source : "")
                : storedSource;
        var unsaved = stored.isMissingNode() && isFromCompose(app) ? onlyInContainer(service, app) : List.<String>of();
        if (!old.equals(source) && !takeOver) {
            throw FailedException.refused(
                    what,
                    old.startsWith(SOURCE_PREFIX)
                            ? "It comes from '%s', but this file is in '%s'."
                                    .formatted(
                                            old.substring(SOURCE_PREFIX.length()),
                                            source.substring(SOURCE_PREFIX.length()))
                            : "It does not come from a Compose file.",
                    "For another project, set another 'name' at the top of the file. For the same project, retry with --take-over.");
        } else if (app.has("residency")) {
            // The adoption replaces the container.
            throw FailedException.refused(
                    what,
                    "It has persistent volumes, whose data the file's named volumes would lack.",
                    (unsaved.isEmpty() ? "" : saveStep(service, unsaved) + " ") + adoptionSteps(service.id(), app));
        } else if (!unsaved.isEmpty()) {
            // A flag would also cover the project's other services, so each one must be removed.
            throw FailedException.refused(
                    what,
                    "What it has written to '%s' is only in its container, and the file's volumes would lack that."
                            .formatted(String.join("', '", unsaved)),
                    "%s Then run 'moor rm %s' and retry.".formatted(saveStep(service, unsaved), service.id()));
        } else if (!storedSource.startsWith(SOURCE_PREFIX)) {
            stored.path("volumes").forEachEntry((path, volume) -> {
                var name = firstVolume(volume);
                if (!name.isEmpty() && !name.equals(firstVolume(volumes(service).path(path)))) {
                    throw FailedException.refused(
                            what,
                            "Its data at '%s' is in the volume '%s', which the file does not mount there."
                                    .formatted(path, name),
                            "Mount a volume with 'name: %s' and 'external: true'. To start empty, run 'moor rm %s' first."
                                    .formatted(name, service.id()));
                }
            });
        }
    }

    /** Returns the paths at which the file has a named volume, and the app has no persistent one. */
    private static List<String> onlyInContainer(Service service, JsonNode app) {
        return volumes(service)
                .propertyStream()
                .filter(volume -> volume.getValue().has("name"))
                .map(Map.Entry::getKey)
                .filter(path -> !persistentPaths(app).contains(path))
                .toList();
    }

    /** In a pod, the service that owns the network is one of the containers. */
    private static JsonNode volumes(Service service) {
        return service.json()
                .path("containers")
                .optional(Service.label(service.name()))
                .orElse(service.json())
                .path("volumes");
    }

    private static List<String> persistentPaths(JsonNode app) {
        return app.at("/container/volumes")
                .valueStream()
                .filter(volume -> volume.has("persistent"))
                .map(volume -> volume.path("containerPath").asText())
                .toList();
    }

    private static String saveStep(Service service, List<String> paths) {
        return "Save the container's data with 'moor exec %s -- tar -c %s > %s.tar'."
                .formatted(service.id(), String.join(" ", paths), service.name());
    }

    private static String adoptionSteps(String id, JsonNode app) {
        var mounts = persistentPaths(app).stream()
                .map(path -> "the volume at '%s' as {name: %s-0, external: true}"
                        .formatted(path, new OwnVolumes(id).name(path)))
                .collect(Collectors.joining(", and "));
        return "Run 'moor volume adopt %s', which restarts it with its data. In the file's top-level 'volumes', declare %s. Then retry with --take-over."
                .formatted(id, mounts);
    }

    private static String firstVolume(JsonNode volume) {
        return volume.path("name").asText() + (volume.path("perInstance").asBoolean() ? "-0" : "");
    }

    void warnOfOthers(List<Service> services, Consumer<String> warnings) {
        apps.keySet().stream()
                .filter(id -> services.stream().map(Service::id).noneMatch(id::equals))
                .forEach(id -> warnings.accept(
                        "'%1$s' is not among the file's services and keeps running. Remove it with 'moor rm %1$s'."
                                .formatted(id)));
    }
}

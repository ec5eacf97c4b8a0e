package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterDefaults;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.workload.json.Cursor;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a cluster already has of a project. It decides the project's syntax, and whether a file may replace its services.
 *
 * @param apps the apps in the project's group in Marathon's syntax, by ID
 * @param definitions returns a service that is stored in the format {@code moorage: 1}, or else a missing node
 * @param supportsFormat whether the master is of release 0.5 or later
 */
record StoredProject(
        String group,
        Map<String, JsonNode> apps,
        Function<String, JsonNode> definitions,
        ClusterDefaults defaults,
        boolean supportsFormat) {
    static final String SOURCE_LABEL = "MOORAGE_COMPOSE_SOURCE";
    static final String OPT_IN = "x-moorage: {defaults: 0.5}";
    static final String TAKE_OVER =
            "For another project, set another 'name' at the top of the file. For the same project, retry with --take-over.";

    /** Keeps 'moor run DIR --prune' in the same directory from removing the project. */
    private static final String SOURCE_PREFIX = "compose:";

    static StoredProject read(MasterClient master, String group) {
        var apps = new TreeMap<String, JsonNode>();
        apps(master, "?embed=apps.tasks&id=" + MasterClient.query(group + "/")).stream()
                .filter(app -> app.path("id").asText().startsWith(group + "/"))
                .forEach(app -> apps.put(app.path("id").asText(), app));
        boolean supportsFormat = MasterDefaults.hasRelease05(master);
        var kind =
                Optional.of(master).filter(any -> supportsFormat).map(any -> KindClient.forFormat(master, "service"));
        var known = new HashMap<String, JsonNode>();
        Function<String, JsonNode> definitions = id -> known.computeIfAbsent(
                id,
                any -> kind.map(client -> client.view(id, "definition"))
                        .filter(answer -> !answer.notFound())
                        .map(answer -> answer.orFail(
                                        "Cannot read '%s'.".formatted(id), "Fix the error above and retry.")
                                .json())
                        .filter(view -> !view.path("converted").asBoolean())
                        .map(view -> view.path("complete"))
                        .orElse(MissingNode.getInstance()));
        return new StoredProject(group, apps, definitions, MasterDefaults.read(master), supportsFormat);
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

    JsonNode app(String id) {
        return apps.getOrDefault(id, MissingNode.getInstance());
    }

    JsonNode definition(String id) {
        return definitions.apply(id);
    }

    /** The file's choice comes first. Otherwise a stored project keeps its syntax, and a new one follows the cluster's defaults. */
    boolean needsOlderSyntax(Setting chosen, Set<String> services) {
        var release = chosen.matching("0\\.[45]", "0.4 or 0.5");
        if (release.isPresent()) {
            if (release.get().equals("0.5") && !supportsFormat) {
                throw chosen.invalid("needs masters of release 0.5; upgrade them, or remove the key");
            }
            return release.get().equals("0.4");
        }
        var ids =
                services.stream().map(name -> group + "/" + Service.label(name)).toList();
        if (ids.stream().anyMatch(id -> isFromCompose(app(id)) && definition(id).isMissingNode())) {
            return ids.stream().allMatch(id -> definition(id).isMissingNode());
        }
        return !defaults.atLeast(5)
                && Stream.concat(ids.stream(), apps.keySet().stream())
                        .allMatch(id -> definition(id).isMissingNode());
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

    /** Every translation into the older syntax has these fields, and few other definitions do. */
    static boolean isFromCompose(JsonNode app) {
        return app.at("/resourceLimits").size() == 2 && app.path("container").has("docker");
    }

    /** Rejects a definition in the format {@code moorage: 1} that would replace another project's service, or leave data behind. */
    void checkReplacement(Service service, String source, boolean takeOver) {
        var stored = service.stored();
        var app = app(service.id());
        var what = "Cannot replace '%s'.".formatted(service.id());
        var old = stored.isMissingNode()
                ? app.path("labels")
                        .optional(SOURCE_LABEL)
                        .map(label -> source(label.asText()))
                        .orElse(app.isMissingNode() || isFromCompose(app) ? source : "")
                : stored.path("source").asText();
        if (!old.equals(source) && !takeOver) {
            throw FailedException.refused(
                    what,
                    old.startsWith(SOURCE_PREFIX)
                            ? "It comes from '%s', but this file is in '%s'."
                                    .formatted(
                                            old.substring(SOURCE_PREFIX.length()),
                                            source.substring(SOURCE_PREFIX.length()))
                            : "It does not come from a Compose file.",
                    TAKE_OVER);
        } else if (app.has("residency")) {
            throw FailedException.refused(
                    what,
                    "It has persistent volumes, whose data the file's named volumes would lack.",
                    "Run 'moor volume adopt %s', and then this command with --take-over.".formatted(service.id()));
        } else if (!stored.path("source").asText().startsWith(SOURCE_PREFIX)) {
            stored.path("volumes").forEachEntry((path, volume) -> {
                var name = firstVolume(volume);
                if (!name.isEmpty()
                        && !name.equals(
                                firstVolume(service.json().path("volumes").path(path)))) {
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

    /** Rejects an update that would give a volume the data of another. A local directory may become a named volume. */
    static void checkVolumes(Service service) {
        for (var volume : service.all("/container/volumes")) {
            var target = volume.path("containerPath").asText();
            var name = volume.at("/persistent/name").asText();
            var old = Service.persistent(service.stored(), target).path("name").asText(name);
            if (!name.isEmpty() && !old.equals(name) && !(isDirectory(old) && !isDirectory(name))) {
                throw FailedException.refused(
                        "Cannot replace '%s'.".formatted(service.id()),
                        "Its volume at '%s' has the data of '%s', but the file mounts '%s' there."
                                .formatted(target, old, name),
                        "For another project, set 'name' at the top of the file. To keep the data, give the volume 'name: %s'. To start empty, run 'moor rm %s' first."
                                .formatted(old, service.id()));
            }
        }
    }

    private static boolean isDirectory(String volumeName) {
        return volumeName.matches("(?s)[.~].*");
    }

    /**
     * Rejects the replacement of a service from another source. Release 0.4 allowed that, so it is rejected only
     * where a name that nobody chose puts data at risk.
     */
    static void checkSource(Service service, String source, boolean namedByDirectory, Consumer<String> warnings) {
        var stored = service.stored();
        var old = stored.path("labels").path(SOURCE_LABEL).asText(isFromCompose(stored) ? source : "");
        if (stored.isMissingNode() || old.equals(source)) {
            return;
        }
        var cause = old.isEmpty()
                ? "It does not come from a Compose file."
                : "It comes from '%s', but this file is in '%s'.".formatted(old, source);
        if (namedByDirectory && stored.has("residency")) {
            throw FailedException.refused("Cannot replace '%s'.".formatted(service.id()), cause, TAKE_OVER);
        }
        warnings.accept("This file replaces '%s'. %s".formatted(service.id(), cause));
    }
}

package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.moorage.api.discovery.ServiceHostName;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a cluster already has of a project. It decides the project's defaults, and whether a file may replace its services.
 *
 * @param apps the apps in the project's group, by ID
 * @param supportsComposeDefaults whether the master is of release 0.5 or later
 */
record StoredProject(Map<String, JsonNode> apps, ClusterDefaults defaults, boolean supportsComposeDefaults) {
    static final String DEFAULTS_LABEL = "MOORAGE_COMPOSE_DEFAULTS";
    static final String SOURCE_LABEL = "MOORAGE_COMPOSE_SOURCE";
    static final String OPT_IN = "x-moorage: {defaults: 0.5}";

    static StoredProject read(MasterClient master, String group) {
        var apps = new TreeMap<String, JsonNode>();
        master.get("/v2/apps?id=" + MasterClient.query(group + "/"))
                .orFail(
                        "Cannot read the services of '%s'.".formatted(group),
                        "Run 'moor doctor' to diagnose the problem.")
                .json()
                .path("apps")
                .valueStream()
                .filter(app -> app.path("id").asText().startsWith(group + "/"))
                .forEach(app -> apps.put(app.path("id").asText(), app));
        var answer = master.get("/moorage/v1/allocator");
        if (!answer.notFound()) {
            answer.orFail("Cannot read the cluster's defaults.", "Run 'moor doctor' to diagnose the problem.");
        }
        var status = answer.json();
        return new StoredProject(
                apps,
                ClusterDefaults.of(
                        status.path("clusterDefaults").asText(),
                        status.path("defaults").asText()),
                status.has("clusterDefaults"));
    }

    JsonNode app(String id) {
        return apps.getOrDefault(id, MissingNode.getInstance());
    }

    /** The file's choice comes first. Otherwise a stored project keeps its defaults, and a new one gets the cluster's. */
    boolean hasComposeDefaults(Setting chosen, List<String> ids) {
        var release = chosen.matching("0\\.[45]", "0.4 or 0.5");
        if (release.isPresent()) {
            if (release.get().equals("0.5") && !supportsComposeDefaults) {
                throw chosen.invalid("needs masters of release 0.5; upgrade them, or remove the key");
            }
            return release.get().equals("0.5");
        }
        return apps.values().stream().anyMatch(app -> app.path("labels").has(DEFAULTS_LABEL))
                || (defaults.atLeast(5) && ids.stream().map(this::app).noneMatch(StoredProject::isFromCompose));
    }

    /** Every translation has these fields, and few other definitions do. */
    private static boolean isFromCompose(JsonNode app) {
        return app.at("/resourceLimits").size() == 2 && app.path("container").has("docker");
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

    /** Release 0.4 recorded no source. The only trace of one is the service's 'container_name' among its aliases. */
    private static String guessSource(Service service, String source) {
        if (!isFromCompose(service.stored())) {
            return "";
        }
        var before = aliases(service, service.stored());
        var after = aliases(service, service.json());
        return !before.isEmpty() && !after.isEmpty() && Collections.disjoint(before, after)
                ? "a file that named it " + before.getFirst()
                : source;
    }

    private static List<String> aliases(Service service, JsonNode definition) {
        var all = definition.path("env").path(ServiceHostName.ALIASES_VARIABLE).asText();
        return Stream.of(all.split(",", -1))
                .filter(alias -> alias.endsWith("=" + service.id()))
                .map(alias -> alias.split("=", 2)[0])
                .filter(name -> !name.equals(service.name()))
                .toList();
    }

    private static boolean isDirectory(String volumeName) {
        return volumeName.matches("(?s)[.~].*");
    }

    /**
     * Rejects the replacement of a service from another source. With the defaults of 0.4 that was allowed, so it is rejected only
     * where a name that nobody chose puts data at risk.
     */
    static void checkSource(Service service, String source, boolean namedByDirectory, Consumer<String> warnings) {
        var stored = service.stored();
        var old = stored.path("labels").path(SOURCE_LABEL).asText(guessSource(service, source));
        if (stored.isMissingNode() || old.equals(source)) {
            return;
        }
        var cause = old.isEmpty()
                ? "It does not come from a Compose file."
                : "It comes from '%s', but this file is in '%s'.".formatted(old, source);
        if (service.composeDefaults() || (namedByDirectory && stored.has("residency"))) {
            throw FailedException.refused(
                    "Cannot replace '%s'.".formatted(service.id()),
                    cause,
                    "For another project, set 'name' at the top of the file. For the same project, retry with --take-over.");
        }
        warnings.accept("This file replaces '%s'. %s".formatted(service.id(), cause));
    }
}

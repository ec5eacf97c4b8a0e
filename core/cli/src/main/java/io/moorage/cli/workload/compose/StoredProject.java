package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterDefaults;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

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
    static final String TAKE_OVER =
            "For another project, set another 'name' at the top of the file. For the same project, retry with --take-over.";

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
        return new StoredProject(apps, MasterDefaults.read(master), MasterDefaults.hasRelease05(master));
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
    static boolean isFromCompose(JsonNode app) {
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

    private static boolean isDirectory(String volumeName) {
        return volumeName.matches("(?s)[.~].*");
    }

    /**
     * Rejects the replacement of a service from another source. With the defaults of 0.4 that was allowed, so it is rejected only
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
        if (service.composeDefaults() || (namedByDirectory && stored.has("residency"))) {
            throw FailedException.refused("Cannot replace '%s'.".formatted(service.id()), cause, TAKE_OVER);
        }
        warnings.accept("This file replaces '%s'. %s".formatted(service.id(), cause));
    }
}

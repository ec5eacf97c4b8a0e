package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.DefinitionFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Translates Compose files for a cluster of release 0.5 that has the given defaults. */
final class Translation {
    final List<String> warnings = new ArrayList<>();
    final Map<String, JsonNode> stored = new TreeMap<>();
    final List<Project> translated = new ArrayList<>();
    private final Path directory;
    private final ClusterDefaults defaults;

    Translation(Path directory, int release) {
        this.directory = directory;
        defaults = new ClusterDefaults(release, false);
    }

    /** Translates the project {@code p} with the service {@code web}, followed by further top-level keys. */
    Service web(String settings, String rest) {
        return services("name: p\nservices:\n  web: {<<: {image: w}, %s}\n%s".formatted(settings, rest))
                .getFirst();
    }

    Service web(String settings) {
        return web(settings, "");
    }

    List<Service> services(String text) {
        var inputs = new Project.Inputs(
                "compose.yaml",
                new LocalFiles(directory, directory),
                Map.of(),
                Instant.EPOCH,
                group -> project(),
                warnings::add);
        var services = new ArrayList<Service>();
        DefinitionFile.parse("compose.yaml", text, Optional.empty(), warnings::add, (documents, source) -> {
            if (Project.isCompose(documents, source)) {
                translated.add(new Project(documents.getFirst(), source, inputs));
                services.addAll(translated.getLast().services());
            }
            return Optional.<JsonNode>of(Json.object()
                            .arrayNode()
                            .addAll(services.stream().map(Service::json).toList()))
                    .filter(all -> !all.isEmpty());
        });
        return services;
    }

    StoredProject project() {
        return new StoredProject(stored, defaults, true);
    }

    /** Stores a service as the master would. */
    void store(Service service) {
        var json = service.json().deepCopy();
        if (json.findValue("persistent") != null) {
            json.putObject("residency");
        }
        stored.put(service.id(), json);
        warnings.clear();
    }
}

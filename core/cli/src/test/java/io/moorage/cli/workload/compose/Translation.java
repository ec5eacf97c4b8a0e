package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.workload.format.bundled.BundledFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Translates Compose files for a fake cluster. */
final class Translation implements Project.Cluster {
    final List<String> warnings = new ArrayList<>();
    final Map<String, JsonNode> stored = new TreeMap<>();
    final Map<String, JsonNode> definitions = new TreeMap<>();
    final Map<String, String> environment = new HashMap<>();
    final List<Project> translated = new ArrayList<>();
    private final Path directory;

    Translation(Path directory) {
        this.directory = directory;
    }

    /** Translates the project {@code p} with the service {@code web}, followed by further top-level keys. */
    Service web(String settings, String rest) {
        return services("name: p\nservices:\n  web: {<<: {image: w}, %s}\n%s".formatted(settings, rest)).stream()
                .filter(service -> service.name().equals("web"))
                .findFirst()
                .orElseThrow();
    }

    Service web(String settings) {
        return web(settings, "");
    }

    /** Returns a field of a service of the last translation as compact text, or a dash if it is absent. */
    String field(String service, String pointer) {
        var value = translated.getLast().services().stream()
                .filter(one -> one.name().equals(service))
                .findFirst()
                .orElseThrow()
                .json()
                .at(pointer);
        return value.isMissingNode()
                ? "-"
                : value.isContainerNode() ? Json.compact(value).replace("\"", "") : value.asText();
    }

    List<Service> services(String text) {
        var inputs = new Project.Inputs(
                "compose.yaml",
                new LocalFiles(directory, directory),
                environment,
                Optional.of(Instant.EPOCH),
                this,
                warnings::add);
        DefinitionFile.parse("compose.yaml", text, Optional.empty(), warnings::add, (documents, source) -> {
            translated.add(new Project(documents.getFirst(), source, inputs));
            return Optional.of(translated.getLast().json());
        });
        var services = translated.getLast().services();
        services.forEach(Translation::checkFields);
        return services;
    }

    private static void checkFields(Service service) {
        var table = BundledFields.find(service.json().path("kind").asText()).orElseThrow();
        var unused = table.read(Json.read(Json.compact(service.json()))).requireValid();
    }

    Translation write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.writeString(directory.resolve(path), text);
        return this;
    }

    @Override
    public StoredProject project(String group) {
        var apps = new TreeMap<>(stored);
        apps.keySet().removeIf(id -> !id.startsWith(group + "/"));
        return new StoredProject(apps, id -> definitions.getOrDefault(id, MissingNode.getInstance()));
    }

    StoredProject project() {
        return project("/p");
    }

    @Override
    public Agents agents() {
        return new Agents(Json.elements(Json.read("""
                [{"hostname": "full", "resources": {"mem": 9000}, "used": {"mem": 8000}},
                 {"hostname": "free", "resources": {"mem": 4000}},
                 {"hostname": "rented", "resources": {"mem": 64000}, "attributes": {"moorage.machine": "m"}}]""")));
    }

    @Override
    public List<JsonNode> apps() {
        return List.copyOf(stored.values());
    }

    /** Stores a service as the master would. */
    void store(Service service) {
        var json = service.json().deepCopy();
        stored.put(service.id(), json);
        definitions.put(service.id(), json.put("source", StoredProject.source("/a")));
        warnings.clear();
    }

    /** Stores the service {@code web} as a Marathon app, as earlier releases did, with these entries of its {@code volumes}. */
    ObjectNode storeApp(String volumes) {
        var app = (ObjectNode) Json.read("""
                {"id": "/p/web", "resourceLimits": {"cpus": "unlimited", "mem": "unlimited"},
                 "container": {"type": "DOCKER", "docker": {"image": "w"}, "volumes": [%s]}}""".formatted(volumes.replace('\'', '"')));
        if (app.findValue("persistent") != null) {
            app.putObject("residency");
        }
        stored.put("/p/web", app);
        return app;
    }
}

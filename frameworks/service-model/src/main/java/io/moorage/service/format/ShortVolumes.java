package io.moorage.service.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.volume.OwnVolumes;
import io.moorage.service.model.AppId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates between a service's volumes without a name and the named volumes for each instance that they stand for. */
public final class ShortVolumes {
    private static final String ON_LOSS = "onVolumeLoss";

    private final ObjectNode service;
    private final OwnVolumes names;
    private final List<Entry> entries;

    /** One entry of {@code volumes}. */
    private record Entry(String path, ObjectNode json) {
        /** Returns what the name derives from. Marathon mounts a volume at a second path through a relative host path. */
        String source() {
            return json.path("shared").asText(json.path("host").asText(path));
        }
    }

    /** Works on a definition in which each entry is an object. */
    ShortVolumes(ObjectNode service) {
        this.service = service;
        var id = service.path("id").asText();
        names = new OwnVolumes(AppId.parse(id).map(AppId::value).orElse(id));
        entries = Stream.concat(Stream.of(service), service.path("containers").valueStream())
                .flatMap(task -> task.path("volumes").propertyStream())
                .filter(entry -> entry.getValue().isObject())
                .map(entry -> new Entry(entry.getKey(), (ObjectNode) entry.getValue()))
                .toList();
    }

    /** Returns a complete definition without the names that its reader would add again. */
    public static ObjectNode shortened(ObjectNode definition) {
        var copy = new ShortVolumes(definition.deepCopy());
        copy.entries.forEach(copy::removeName);
        return copy.service;
    }

    boolean any() {
        return !declared().isEmpty();
    }

    /** Adds the names. Entries that contradict themselves stay as they are, so that the reader reports them. */
    void expand() {
        var declared = declared();
        var own = entries.stream()
                .filter(entry -> isUnnamed(entry.json()) && declared.contains(entry.source()))
                .filter(entry -> Stream.of("size", "shared", "host").anyMatch(entry.json()::has))
                .toList();
        // An explicit 'recover' would contradict the field, which then stays and is rejected.
        if (!own.isEmpty() && own.stream().noneMatch(entry -> entry.json().has("recover"))) {
            if (service.path(ON_LOSS).asText().equals("replace")) {
                own.stream()
                        .filter(entry -> entry.json().has("size"))
                        .forEach(entry -> entry.json().putObject("recover").put("empty", true));
            }
            service.remove(ON_LOSS);
        }
        own.forEach(entry -> entry.json()
                .put("name", names.name(entry.source()))
                .put("perInstance", true)
                .remove(List.of("host", "shared")));
    }

    /** Returns the path of an entry that reaches into a volume without a name through the sandbox, which a named volume does not allow. */
    Optional<String> partialMount() {
        var declared = declared();
        return entries.stream()
                .filter(entry -> entry.json().has("host")
                        && !entry.source().startsWith("/")
                        && !declared.contains(entry.source())
                        && Stream.of(entry.source().split("/", -1)).anyMatch(declared::contains))
                .map(Entry::path)
                .findFirst();
    }

    private Set<String> declared() {
        return entries.stream()
                .filter(entry -> isUnnamed(entry.json()) && entry.json().has("size"))
                .map(Entry::source)
                .collect(Collectors.toSet());
    }

    private boolean isUnnamed(JsonNode entry) {
        return !entry.has("name")
                && entry.path("perInstance").asBoolean(true)
                && !entry.path("host").asText().startsWith("/")
                && !(entry.has("host") && (entry.has("size") || entry.has("shared")))
                && (service.has("containers") || !entry.has("shared"));
    }

    private void removeName(Entry entry) {
        var json = entry.json();
        var name = json.path("name").asText();
        if (!json.path("perInstance").asBoolean() || !names.includes(name)) {
            return;
        }
        if (json.has("size") && names.name(entry.path()).equals(name)) {
            json.remove(List.of("name", "perInstance"));
        } else if (service.has("containers") && isSized(name)) {
            names.relativePath(name)
                    .ifPresent(shared -> json.put("shared", shared).remove(List.of("name", "perInstance")));
        }
    }

    /** Without any size, a shared directory would be a temporary one. */
    private boolean isSized(String name) {
        return entries.stream()
                .filter(entry -> entry.json().has("size"))
                .anyMatch(entry -> name.equals(entry.json().path("name").asText(names.name(entry.source()))));
    }
}

package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.migration.source.Inventory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An app or pod as Marathon's API shows it, in either cluster. */
public record ServiceSpec(JsonNode json) {
    private static final String COUNT = Origin.PREFIX + "INSTANCES";
    private static final List<String> STATUS_FIELDS = List.of(
            "version",
            "versionInfo",
            "deployments",
            "tasks",
            "tasksStaged",
            "tasksRunning",
            "tasksHealthy",
            "tasksUnhealthy",
            "lastTaskFailure",
            "taskStats",
            "readinessCheckResults");

    public static List<ServiceSpec> all(Inventory cluster) {
        return Stream.concat(
                        cluster.get(Inventory.APPS).path("apps").valueStream(),
                        cluster.get(Inventory.PODS).valueStream())
                .map(ServiceSpec::new)
                .toList();
    }

    public String id() {
        return json.path("id").asText();
    }

    public boolean isPod() {
        return json.has("containers");
    }

    public String kind() {
        return isPod() ? "pod" : "app";
    }

    public int instances() {
        return (isPod() ? json.path("scaling") : json).path("instances").asInt(1);
    }

    public Optional<Origin> origin() {
        return Origin.of(json);
    }

    /** Returns the count that an imported service had in the old cluster. */
    public int importedInstances() {
        return Origin.value(json, COUNT)
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::parseInt)
                .orElse(0);
    }

    /** Returns the definition with another count, and without the fields that only responses have. */
    public ObjectNode withInstances(int count) {
        var copy = json.<ObjectNode>deepCopy().remove(STATUS_FIELDS);
        if (isPod()) {
            object(copy, "scaling").put("kind", "fixed").put("instances", count);
        } else {
            copy.put("instances", count);
        }
        return copy;
    }

    public ObjectNode withImportedInstances(int count) {
        var copy = withInstances(instances());
        object(copy, "labels").put(COUNT, Integer.toString(count));
        return copy;
    }

    /** Returns the stopped definition for this cluster. */
    ObjectNode imported(String source, int count) {
        var copy = withImportedInstances(count);
        object(copy, "labels").put(Origin.SOURCE, source).put(Origin.DIGEST, digest());
        return new ServiceSpec(copy).withInstances(0);
    }

    /** Returns whether this imported service stems from the present version of the old one. */
    public boolean matches(ServiceSpec old) {
        return origin().filter(origin -> origin.digest().equals(old.digest())).isPresent();
    }

    private String digest() {
        return Origin.digest(withInstances(0));
    }

    /** Returns whether old and new instances must never run together, which a strategy can also demand. */
    public boolean stopsFirst() {
        var upgrade = isPod() ? json.at("/scheduling/upgrade") : json.path("upgradeStrategy");
        return json.at("/labels/MARATHON_SINGLE_INSTANCE_APP").asText().equals("true")
                || (upgrade.path("minimumHealthCapacity").asDouble(1) == 0
                        && upgrade.path("maximumOverCapacity").asDouble(1) == 0);
    }

    public boolean hasStoredVolumes() {
        return volumes().anyMatch(volume -> volume.hasNonNull("persistent") || volume.hasNonNull("external"));
    }

    /** Returns the paths of the host to which instances can write. A relative path is in the sandbox. */
    public List<String> writableHostPaths() {
        return volumes()
                .filter(volume -> !volume.path("mode").asText().equals("RO"))
                .map(volume -> volume.path(isPod() ? "host" : "hostPath").asText())
                .filter(path -> path.startsWith("/"))
                .toList();
    }

    private Stream<JsonNode> volumes() {
        return (isPod() ? json.path("volumes") : json.at("/container/volumes")).valueStream();
    }

    private static ObjectNode object(ObjectNode parent, String field) {
        return parent.get(field) instanceof ObjectNode object ? object : parent.putObject(field);
    }
}

package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The templates that are stored with definitions. Such a template has a value for every field
 * with a default, so that a later release changes no cluster. It also has the digest of each component.
 */
public final class FormatTemplates {
    private static final String DIGESTS = "digests";
    private static final String VOLUME_NAMES = "volumeNames";

    /** The key among the {@link #VOLUME_NAMES} of what the names of all other volumes contain. */
    private static final String SUFFIX = "*";

    private FormatTemplates() {}

    /** Adds the defaults to a template. */
    public static ObjectNode complete(JsonNode given) {
        return given.<ObjectNode>deepCopy()
                .setAll(ComponentFields.LAYERS.merge(List.of(ComponentFields.defaults(), given)));
    }

    /** Gives a template the digests of these components, so that their tasks keep running. */
    static void keepDigests(ObjectNode template, ClusterSpec running) {
        var digests = template.putObject(DIGESTS);
        running.components().forEach((name, component) -> digests.put(name, component.digest()));
    }

    /**
     * Returns the template with the digests of a cluster's components. A component whose settings are those of the running one
     * keeps its digest, whatever syntax or release computed it, so that its tasks do not restart.
     */
    public static ObjectNode withDigests(JsonNode template, ClusterSpec spec, Optional<ClusterSpec> running) {
        ObjectNode copy = template.deepCopy();
        var digests = copy.putObject(DIGESTS);
        spec.components()
                .forEach((name, component) -> digests.put(
                        name,
                        running.flatMap(old -> unchanged(old, component))
                                .map(Component::digest)
                                .orElseGet(() -> UUID.nameUUIDFromBytes(ComponentFields.restartSettings(component)
                                                .toString()
                                                .getBytes(StandardCharsets.UTF_8))
                                        .toString())));
        return copy;
    }

    /** Returns whether a change restarts every running component. */
    public static boolean restartsAll(ClusterSpec running, ClusterSpec changed) {
        return changed.components().values().stream()
                .allMatch(component -> unchanged(running, component).isEmpty());
    }

    /** Returns whether two specifications give their components the same settings. */
    public static boolean sameSettings(ClusterSpec one, ClusterSpec other) {
        return one.components().keySet().equals(other.components().keySet())
                && other.components().values().stream()
                        .allMatch(component -> unchanged(one, component).isPresent());
    }

    private static Optional<Component> unchanged(ClusterSpec running, Component component) {
        return Optional.ofNullable(running.components().get(component.name()))
                .filter(old -> ComponentFields.restartSettings(old).equals(ComponentFields.restartSettings(component)));
    }

    /** Makes a component's volume a named one, which has snapshots, unless the definition names another. */
    public static void nameVolume(ObjectNode template, String component, String name) {
        template.withObjectProperty(VOLUME_NAMES).put(component, name);
    }

    /** Sets the text that tells the volumes of this cluster's instances from those of an earlier cluster with its ID. */
    public static void setVolumeSuffix(ObjectNode template, String suffix) {
        nameVolume(template, SUFFIX, suffix);
    }

    /** Returns that text, which a cluster that began with persistent volumes lacks. */
    public static Optional<String> volumeSuffix(JsonNode template) {
        return volumeName(template, SUFFIX);
    }

    /** Returns whether {@link #nameVolume} was applied. */
    public static boolean namesVolumes(JsonNode template) {
        return template.has(VOLUME_NAMES);
    }

    /** Gives a newer template the names of a stored one, so that its components keep their data. */
    public static void keepVolumeNames(JsonNode stored, ObjectNode template) {
        stored.optional(VOLUME_NAMES).ifPresent(names -> template.set(VOLUME_NAMES, names.deepCopy()));
    }

    static Optional<String> volumeName(JsonNode template, String component) {
        return template.path(VOLUME_NAMES).optional(component).map(JsonNode::asText);
    }

    static String digest(JsonNode template, String component) {
        return template.path(DIGESTS).path(component).asText();
    }
}

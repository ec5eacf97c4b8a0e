package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Child;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One workload of a release, with its variables filled in and its place in an environment.
 *
 * @param index its position in the request
 * @param kind that of the route that accepts it
 * @param after what must be ready first, as {@code KIND:ID}
 * @param afterStart those of them that need only have a running task
 * @param external the workloads of others that must be ready first
 * @param directory tells the volumes' rule which files it may share with
 * @param images the digests that its tags had, as {@code TAG@DIGEST}
 */
record Part(
        int index,
        String kind,
        String id,
        ObjectNode definition,
        List<String> after,
        List<String> afterStart,
        List<String> external,
        String directory,
        List<String> images) {

    /** The index of a workload that a release takes from another owner, or from none. */
    static final int TAKEN = -1;

    /** Returns a part that waits for nothing. */
    static Part of(int index, ObjectNode definition) {
        var own = JsonText.object().<ObjectNode>setAll(definition);
        own.properties()
                .removeIf(field ->
                        field.getKey().startsWith("x-") || field.getKey().equals("source"));
        return new Part(
                index,
                BundledFields.route(own),
                ChildMessage.relative(own.path("id").asText()),
                own,
                List.of(),
                List.of(),
                List.of(),
                definition.path("x-directory").asText(),
                texts(definition.path("x-images")));
    }

    static Part read(JsonNode json) {
        return new Part(
                json.path("index").asInt(),
                json.path("kind").asText(),
                json.path("id").asText(),
                (ObjectNode) json.path("definition"),
                texts(json.path("after")),
                texts(json.path("afterStart")),
                texts(json.path("external")),
                json.path("directory").asText(),
                texts(json.path("images")));
    }

    ObjectNode toJson() {
        var json = JsonText.object().put("index", index).put("kind", kind).put("id", id);
        after.forEach(name -> json.withArrayProperty("after").add(name));
        afterStart.forEach(name -> json.withArrayProperty("afterStart").add(name));
        external.forEach(name -> json.withArrayProperty("external").add(name));
        images.forEach(image -> json.withArrayProperty("images").add(image));
        return (directory.isEmpty() ? json : json.put("directory", directory)).set("definition", definition);
    }

    /** Reads a list, or one value that stands for a list. */
    static List<String> texts(JsonNode list) {
        return list.isTextual()
                ? List.of(list.asText())
                : list.valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the digests that a child reports. */
    static List<String> imagesOf(Child child) {
        return child.report()
                .path("images")
                .propertyStream()
                .map(image -> image.getKey() + "@" + image.getValue().asText())
                .toList();
    }

    String name() {
        return kind + ":" + id;
    }

    /** Returns whether it runs once when it is submitted. Such work is never rolled back. */
    boolean isJob() {
        return kind.equals("batch") && !definition.has("parameters");
    }

    boolean hasPathId() {
        return BundledFields.hasPathId(kind);
    }

    /** Returns the named volumes to which it writes, with their roles if it names one. */
    Set<String> writtenVolumes() {
        return definition.findValues("volumes").stream()
                .flatMap(JsonNode::valueStream)
                .filter(volume -> volume.has("name")
                        && !volume.path("readOnly").asBoolean()
                        && !volume.path("writers").asText().equals("many"))
                .map(volume -> volume.get("name").asText())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether a child was last submitted with this definition. */
    boolean matches(Child child) {
        // A stored number may be read back as another type.
        return definition.equals(
                (one, other) -> one.isNumber() && other.isNumber()
                        ? Double.compare(one.asDouble(), other.asDouble())
                        : one.equals(other) ? 0 : 1,
                child.definition());
    }

    /** Returns whether a child's tags have the part's digests, as far as both are known. */
    boolean runsImagesOf(Child child) {
        var reported = imagesOf(child);
        return reported.isEmpty() || reported.containsAll(images);
    }

    Part withDefinition(ObjectNode changed) {
        return new Part(
                index,
                kind,
                ChildMessage.relative(changed.path("id").asText()),
                changed,
                after,
                afterStart,
                external,
                directory,
                images);
    }

    Part waitingFor(List<String> parts, List<String> started, List<String> others) {
        return new Part(index, kind, id, definition, parts, started, others, directory, images);
    }

    Part withDirectory(String key) {
        return new Part(index, kind, id, definition, after, afterStart, external, key, images);
    }

    Part withImages(List<String> digests) {
        return new Part(index, kind, id, definition, after, afterStart, external, directory, digests);
    }
}

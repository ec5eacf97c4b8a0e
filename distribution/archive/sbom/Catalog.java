import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The third-party libraries that the CycloneDX Maven plugin reports, which include some that are not shipped.
 *
 * <p>additions.json has the facts that POMs and jars leave out. Its keys are GROUP:ARTIFACT, with :VERSION for facts
 * that must be checked again after an update.
 */
final class Catalog {
    static final String OWN_GROUP = "io.moorage";

    private final List<ObjectNode> libraries = new ArrayList<>();
    private final Map<String, List<String>> dependencies = new HashMap<>();
    private final Map<String, String> licenseTexts = new HashMap<>();
    private final JsonNode additions;

    Catalog(JsonNode bom, JsonNode additions) {
        this.additions = additions;
        for (var component : bom.path("components")) {
            if (!component.path("group").asText().equals(OWN_GROUP)) {
                libraries.add(library((ObjectNode) component));
            }
        }
        for (var node : bom.path("dependencies")) {
            dependencies.put(
                    node.path("ref").asText(),
                    node.path("dependsOn").valueStream().map(JsonNode::asText).toList());
        }
        additions.fieldNames().forEachRemaining(key -> {
            if (find(library -> (coordinates(library) + ":").startsWith(key + ":"))
                    .isEmpty()) {
                throw new IllegalStateException(
                        "Cannot apply '%s' of additions.json: no dependency matches. Check the entry against the new version."
                                .formatted(key));
            }
        });
    }

    private ObjectNode library(ObjectNode component) {
        component.retain(
                "type", "bom-ref", "group", "name", "version", "purl", "hashes", "licenses", "externalReferences");
        component.withArray("hashes").removeIf(hash -> !hash.path("alg").asText().equals("SHA-256"));
        component
                .withArray("externalReferences")
                .removeIf(link -> !link.path("type").asText().matches("website|vcs"));
        // The notices have each text once.
        for (var license : component.findValues("license")) {
            var text = ((ObjectNode) license).remove("text");
            if (text != null) {
                var bytes = Base64.getDecoder().decode(text.path("content").asText());
                licenseTexts.put(license.path("id").asText(), new String(bytes, StandardCharsets.UTF_8));
            }
        }
        addition(component, "license")
                .ifPresent(id -> component
                        .putArray("licenses")
                        .addObject()
                        .putObject("license")
                        .set("id", id));
        addition(component, "copyright").ifPresent(text -> component.set("copyright", text));
        addition(component, "remark").ifPresent(text -> component.set("description", text));
        return component;
    }

    Optional<JsonNode> addition(JsonNode component, String field) {
        var versioned = coordinates(component);
        return Optional.ofNullable(additions.path(versioned).get(field))
                .or(() -> Optional.ofNullable(
                        additions.path(versioned.replaceFirst(":[^:]*$", "")).get(field)));
    }

    Optional<ObjectNode> withHash(String sha256) {
        return find(library -> library.at("/hashes/0/content").asText().equals(sha256));
    }

    /** Describes a library whose classes are in another jar. It has no hash, and a license only if Maven knows it. */
    ObjectNode embedded(String group, String name, String version) {
        var purl = "pkg:maven/%s/%s@%s?type=jar".formatted(group, name, version);
        var component = JsonNodeFactory.instance
                .objectNode()
                .put("type", "library")
                .put("bom-ref", purl)
                .put("group", group)
                .put("name", name)
                .put("version", version)
                .put("purl", purl);
        find(library -> coordinates(library).equals(coordinates(component)))
                .ifPresent(known -> component.setAll(known.retain("licenses", "copyright", "externalReferences")));
        return component;
    }

    List<String> dependenciesOf(String ref) {
        return dependencies.getOrDefault(ref, List.of());
    }

    Optional<String> licenseText(String id) {
        return Optional.ofNullable(licenseTexts.get(id));
    }

    private Optional<ObjectNode> find(Predicate<ObjectNode> wanted) {
        return libraries.stream().filter(wanted).findFirst().map(ObjectNode::deepCopy);
    }

    private static String coordinates(JsonNode component) {
        return String.join(
                ":",
                component.path("group").asText(),
                component.path("name").asText(),
                component.path("version").asText());
    }
}

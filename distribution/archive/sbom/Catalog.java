import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The third-party libraries that the CycloneDX Maven plugin reports, which include some that are not shipped.
 *
 * <p>additions.json has the facts that POMs and jars leave out. Its keys are GROUP:ARTIFACT, with :VERSION for facts
 * that must be checked again after an update. embedded.json has those of libraries that are only inside other jars.
 */
final class Catalog {
    static final String OWN_GROUP = "io.moorage";

    private final List<ObjectNode> libraries = new ArrayList<>();
    private final Map<String, List<String>> dependencies = new HashMap<>();
    private final Map<String, String> licenseTexts = new HashMap<>();
    private final JsonNode additions;
    private final JsonNode embedded;

    Catalog(JsonNode bom, JsonNode additions, JsonNode embedded) {
        this.additions = additions;
        this.embedded = embedded;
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
        return withAdditions(component);
    }

    private ObjectNode withAdditions(ObjectNode component) {
        // An SPDX ID has no spaces.
        addition(component, "license")
                .ifPresent(license -> component
                        .putArray("licenses")
                        .addObject()
                        .putObject("license")
                        .set(license.asText().contains(" ") ? "name" : "id", license));
        addition(component, "copyright").ifPresent(text -> component.set("copyright", text));
        addition(component, "remark").ifPresent(text -> component.set("description", text));
        return component;
    }

    Optional<JsonNode> addition(JsonNode component, String field) {
        var versioned = coordinates(component);
        return Stream.of(versioned, versioned.replaceFirst(":[^:]*$", ""), versioned.replaceFirst(":.*:", ":*:"))
                .flatMap(key -> Stream.of(additions.path(key), embedded.path(key)))
                .map(facts -> facts.get(field))
                .filter(Objects::nonNull)
                .findFirst();
    }

    Optional<ObjectNode> withHash(String sha256) {
        return find(library -> library.at("/hashes/0/content").asText().equals(sha256));
    }

    /** Describes a library inside another jar, which has no hash. Outside Maven, its group is empty, and its version can be. */
    ObjectNode embedded(String group, String name, String version) {
        var purl = group.isEmpty()
                ? "pkg:generic/" + name + (version.isEmpty() ? "" : "@" + version)
                : "pkg:maven/%s/%s@%s?type=jar".formatted(group, name, version);
        var component = JsonNodeFactory.instance
                .objectNode()
                .put("type", "library")
                .put("bom-ref", purl)
                .put("group", group)
                .put("name", name)
                .put("version", version)
                .put("purl", purl);
        component.removeIf(value -> value.asText().isEmpty());
        find(library -> coordinates(library).equals(coordinates(component)))
                .ifPresent(known -> component.setAll(known.retain("licenses", "copyright", "externalReferences")));
        return withAdditions(component);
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

    static String coordinates(JsonNode component) {
        return String.join(
                ":",
                component.path("group").asText(),
                component.path("name").asText(),
                component.path("version").asText());
    }
}

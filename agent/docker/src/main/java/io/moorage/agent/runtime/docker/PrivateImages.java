package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable record of the images that came with credentials, and of who has pulled each. All other images are
 * open to every task. A pull is recorded before it starts, so neither a launch meanwhile nor a crash opens its image.
 * There is at most one entry for each image of the engine. Thread-safe.
 */
final class PrivateImages {
    static final String EVERYONE = "everyone";

    /** Beyond this, an image's oldest owner has to pull again. */
    static final int OWNERS_MAX = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(PrivateImages.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int VERSION = 1;
    private static final String ANY_REPOSITORY = "";

    private final Path file;
    private final Map<String, Set<String>> ownersById = new TreeMap<>();

    /** For each repository with an unsettled pull, the IDs of all images that the engine had before. */
    private final Map<String, Set<String>> pulls = new TreeMap<>();

    private String saved = text();
    private boolean readOnly;

    PrivateImages(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                read(JSON.readTree(file.toFile()));
                saved = text();
            }
        } catch (IOException e) {
            LOG.warn("Cannot read '{}': {}. Images from registries will be pulled again.", file, e.getMessage());
            pulls.put(ANY_REPOSITORY, Set.of());
        }
    }

    private void read(JsonNode json) throws IOException {
        readOnly = json.path("version").asInt() > VERSION;
        if (json.path("version").asInt() != VERSION) {
            throw new IOException(readOnly ? "a newer agent wrote it" : "it is damaged");
        }
        json.path("owners").forEachEntry((id, list) -> ownersById.put(id, texts(list)));
        json.path("pulls").forEachEntry((repository, list) -> pulls.put(repository, texts(list)));
    }

    private static Set<String> texts(JsonNode list) {
        return new LinkedHashSet<>(list.valueStream().map(JsonNode::asText).toList());
    }

    synchronized boolean isEmpty() {
        return ownersById.isEmpty() && pulls.isEmpty();
    }

    synchronized Set<String> unsettled() {
        return Set.copyOf(pulls.keySet());
    }

    synchronized boolean allows(LocalImage image, String owner) {
        var owners = ownersById.get(image.id());
        if (owners != null) {
            return owners.contains(owner) || owners.contains(EVERYONE);
        }
        // An image gets its ID shortly before its name.
        return pulls.entrySet().stream()
                .noneMatch(pull -> !pull.getValue().contains(image.id())
                        && (image.nameCount() == 0 || isFrom(pull.getKey(), image)));
    }

    /** Closes the images that appear in a repository from now on. */
    synchronized void begin(String repository, List<LocalImage> present) {
        pulls.putIfAbsent(repository, present.stream().map(LocalImage::id).collect(Collectors.toSet()));
    }

    /** Records a successful pull. An image that is open stays so. */
    synchronized void grant(LocalImage image, String owner) {
        if (!allows(image, owner)) {
            var owners = ownersById.computeIfAbsent(image.id(), id -> new LinkedHashSet<>());
            owners.add(owner);
            if (owners.size() > OWNERS_MAX) {
                owners.remove(owners.iterator().next());
            }
        }
    }

    /** Ends a repository's pulls. Images that they added without a grant stay closed, and removed images are dropped. */
    synchronized void settle(String repository, List<LocalImage> present) {
        var before = pulls.remove(repository);
        for (var image : present) {
            if (before != null && !before.contains(image.id()) && isFrom(repository, image)) {
                ownersById.putIfAbsent(image.id(), new LinkedHashSet<>());
            }
        }
        ownersById.keySet().retainAll(present.stream().map(LocalImage::id).collect(Collectors.toSet()));
    }

    /** Only a pull or push gives an image a digest. Podman puts a registry before a short name. */
    private static boolean isFrom(String repository, LocalImage image) {
        return image.digests().stream()
                .map(LocalImage::repository)
                .anyMatch(name -> repository.equals(ANY_REPOSITORY) || ("/" + name).endsWith("/" + repository));
    }

    synchronized void save() throws IOException {
        var text = text();
        if (!readOnly && !text.equals(saved)) {
            OwnImages.replace(file, text);
            saved = text;
        }
    }

    private String text() {
        var json = JSON.createObjectNode().put("version", VERSION);
        ownersById.forEach(
                (id, owners) -> owners.forEach(json.withObjectProperty("owners").putArray(id)::add));
        pulls.forEach((repository, ids) ->
                ids.forEach(json.withObjectProperty("pulls").putArray(repository)::add));
        return json.toString();
    }
}

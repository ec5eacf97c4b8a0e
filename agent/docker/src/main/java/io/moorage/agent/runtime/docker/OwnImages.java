package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable record of the images that this agent added to the engine. An image that it lacks is never removed, so a lost
 * record costs only space. It has at most one entry for each image of the engine. Not thread-safe.
 */
final class OwnImages {
    private static final Logger LOG = LoggerFactory.getLogger(OwnImages.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int VERSION = 1;

    private static final class Entry {
        final Set<String> names = new TreeSet<>();
        long usedMillis;
    }

    private final Path file;
    private final Map<String, Entry> byId = new TreeMap<>();
    private String saved = text();
    private boolean readOnly;
    private boolean failing;

    OwnImages(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                read(JSON.readTree(file.toFile()));
            }
        } catch (IOException e) {
            LOG.warn(
                    "Cannot read '{}': {}. Remove images of earlier pulls with 'docker image prune -a'.",
                    file,
                    e.getMessage());
        }
    }

    private void read(JsonNode json) throws IOException {
        if (json.path("version").asInt() > VERSION) {
            readOnly = true;
            throw new IOException("a newer agent wrote it");
        }
        for (var image : json.path("images").properties()) {
            var entry = new Entry();
            image.getValue().path("names").forEach(name -> entry.names.add(name.asText()));
            entry.usedMillis = image.getValue().path("usedMillis").asLong();
            byId.put(image.getKey(), entry);
        }
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    boolean contains(LocalImage image) {
        return byId.containsKey(image.id());
    }

    /** Records the result of a pull or build, unless the image or this name of it was another's before. */
    void add(String name, LocalImage image, List<LocalImage> before, Instant now) {
        var earlier = before.stream().filter(old -> old.id().equals(image.id())).findAny();
        if (earlier.isEmpty() || (contains(image) && !earlier.get().isNamed(name))) {
            var entry = byId.computeIfAbsent(image.id(), id -> new Entry());
            entry.names.add(LocalImage.normalize(name));
            entry.usedMillis = now.toEpochMilli();
        }
    }

    /** Takes all of the engine's images, and returns those that may be removed, least recently used first. */
    List<LocalImage> update(List<LocalImage> images, Predicate<LocalImage> inUse, Instant now) {
        byId.keySet().retainAll(images.stream().map(LocalImage::id).collect(Collectors.toSet()));
        var unused = new ArrayList<LocalImage>();
        for (var image : images) {
            var entry = byId.get(image.id());
            if (entry != null) {
                boolean used = inUse.test(image);
                // The minimum matters after the clock was set back.
                entry.usedMillis = used ? now.toEpochMilli() : Math.min(entry.usedMillis, now.toEpochMilli());
                if (!used && image.hasOnly(entry.names)) {
                    unused.add(image);
                }
            }
        }
        unused.sort(Comparator.comparing(this::lastUse));
        return unused;
    }

    void removed(LocalImage image) {
        byId.remove(image.id());
    }

    void used(LocalImage image, Instant at) {
        var entry = byId.get(image.id());
        if (entry != null) {
            entry.usedMillis = Math.max(entry.usedMillis, at.toEpochMilli());
        }
    }

    Instant lastUse(LocalImage image) {
        return Instant.ofEpochMilli(Objects.requireNonNull(byId.get(image.id())).usedMillis);
    }

    /** Writes any changes. If the disk is full, they stay in memory for the next call. */
    void save() {
        var text = text();
        if (readOnly || text.equals(saved)) {
            return;
        }
        try {
            replace(file, text);
            saved = text;
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("Cannot write '{}': {}. The agent keeps trying.", file, e.toString());
            }
            failing = true;
        }
    }

    /** Replaces a file atomically and durably. */
    static void replace(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        var draft = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
        sync(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.resolveSibling(""));
    }

    private static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    private String text() {
        var json = JSON.createObjectNode().put("version", VERSION);
        var images = json.putObject("images");
        byId.forEach((id, entry) -> entry.names.forEach(
                images.putObject(id).put("usedMillis", entry.usedMillis).putArray("names")::add));
        return json.toString();
    }
}

package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable record of the stored images whose layers this agent has verified. An entry is written before the engine has the
 * image, so neither a launch meanwhile nor a crash opens the image to other roles. Thread-safe.
 */
final class LoadedImages {
    /** Beyond this many names of one image, the oldest has to be loaded again. */
    static final int NAMES_PER_IMAGE_MAX = 100;

    private static final Logger LOG = LoggerFactory.getLogger(LoadedImages.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int VERSION = 1;

    /** How long an entry stays without its image, which the engine may still be unpacking. */
    private static final Duration KEPT_WITHOUT_IMAGE = Duration.ofHours(6);

    /** {@code layers} has their fingerprints, lowest first. */
    record Entry(Role role, String imageId, List<String> layers, Instant added) {}

    private final Path file;
    private final Map<String, Entry> byName = new LinkedHashMap<>();

    /** An earlier record is lost, so any image without a name may be a tenant's. */
    private boolean incomplete;

    private boolean readOnly;

    LoadedImages(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                read(JSON.readTree(file.toFile()));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "Cannot read '{}': {}. Stored images will be loaded again, and no task can name an untagged image by its ID.",
                    file,
                    e.getMessage());
            incomplete = true;
        }
    }

    private void read(JsonNode json) throws IOException {
        readOnly = json.path("version").asInt() > VERSION;
        if (json.path("version").asInt() != VERSION) {
            throw new IOException(readOnly ? "a newer agent wrote it" : "it is damaged");
        }
        incomplete = json.path("incomplete").asBoolean();
        json.path("images")
                .forEachEntry((name, entry) -> byName.put(
                        name,
                        new Entry(
                                new Role(entry.path("role").asText()),
                                entry.path("imageId").asText(),
                                entry.path("layers")
                                        .valueStream()
                                        .map(JsonNode::asText)
                                        .toList(),
                                Instant.ofEpochMilli(entry.path("addedMillis").asLong()))));
    }

    synchronized boolean isEmpty() {
        return byName.isEmpty() && !incomplete;
    }

    /** Returns the engine's ID for the name of a stored image, and any other name as it is. */
    synchronized String reference(String name) {
        var entry = byName.get(name);
        return entry == null ? name : entry.imageId();
    }

    synchronized boolean allows(String name, Role role) {
        var entry = byName.get(name);
        return entry != null && Environment.shareBundles(entry.role(), role);
    }

    /** Returns whether the image may be run only by a stored name. One that has a tag or digest came by another way too. */
    synchronized boolean hides(LocalImage image) {
        return image.nameCount() == 0
                && (incomplete
                        || byName.values().stream()
                                .anyMatch(entry -> entry.imageId().equals(image.id())));
    }

    /** Returns how many of the lowest layers are verified and part of one of the present images. */
    synchronized int knownLayers(List<String> layers, Set<String> presentIds) {
        return byName.values().stream()
                .filter(entry -> presentIds.contains(entry.imageId()))
                .mapToInt(entry -> Arrays.mismatch(entry.layers().toArray(), layers.toArray()))
                .map(mismatch -> mismatch < 0 ? layers.size() : mismatch)
                .max()
                .orElse(0);
    }

    /** Drops the entries of images that the engine no longer has. The next {@link #add} stores that. */
    synchronized void retain(Set<String> presentIds, Instant now) {
        byName.values()
                .removeIf(entry -> !presentIds.contains(entry.imageId())
                        && entry.added().plus(KEPT_WITHOUT_IMAGE).isBefore(now));
    }

    /** Adds an entry durably, or not at all. */
    synchronized void add(String name, Entry entry) throws IOException {
        var next = new LinkedHashMap<>(byName);
        next.putLast(name, entry);
        var same = next.entrySet().stream()
                .filter(other -> other.getValue().imageId().equals(entry.imageId()))
                .map(Map.Entry::getKey)
                .toList();
        if (same.size() > NAMES_PER_IMAGE_MAX) {
            next.remove(same.getFirst());
        }
        if (!readOnly) {
            OwnImages.replace(file, text(next));
        }
        byName.clear();
        byName.putAll(next);
    }

    private String text(Map<String, Entry> entries) {
        var json = JSON.createObjectNode().put("version", VERSION).put("incomplete", incomplete);
        var images = json.putObject("images");
        entries.forEach((name, entry) -> entry.layers()
                .forEach(images.putObject(name)
                        .put("role", entry.role().value())
                        .put("imageId", entry.imageId())
                        .put("addedMillis", entry.added().toEpochMilli())
                        .putArray("layers")::add));
        return json.toString();
    }
}

package io.moorage.service.engine.stored;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The digests to which the tags of an app's images were resolved, for each configuration. */
public record ImageDigests(@JsonProperty("imageDigests") List<Entry> entries) {
    public static final ImageDigests NONE = new ImageDigests(List.of());

    /** The digest of one image. */
    public record Entry(Instant configVersion, String image, String digest) {}

    public ImageDigests {
        entries = List.copyOf(entries);
    }

    /** Returns the digests by image. */
    public SortedMap<String, String> of(Instant configVersion) {
        var found = new TreeMap<String, String>();
        entries.stream()
                .filter(entry -> entry.configVersion.equals(configVersion))
                .forEach(entry -> found.put(entry.image, entry.digest));
        return found;
    }

    /** Returns whether a configuration has resolved one of these tags differently. */
    public boolean differ(Instant one, Map<String, String> others) {
        return of(one).entrySet().stream()
                .anyMatch(entry ->
                        !others.getOrDefault(entry.getKey(), entry.getValue()).equals(entry.getValue()));
    }

    public ImageDigests with(Entry entry) {
        return new ImageDigests(
                Stream.concat(entries.stream(), Stream.of(entry)).toList());
    }

    public Set<Instant> configVersions() {
        return Set.copyOf(entries.stream().map(Entry::configVersion).toList());
    }

    public ImageDigests only(Set<Instant> configVersions) {
        return new ImageDigests(entries.stream()
                .filter(entry -> configVersions.contains(entry.configVersion))
                .toList());
    }
}

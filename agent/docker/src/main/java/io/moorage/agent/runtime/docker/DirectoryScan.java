package io.moorage.agent.runtime.docker;

import static io.moorage.agent.runtime.docker.VolumeArchives.DIRECTORY;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/** A comparison of a kept directory with its initial files. Its size is bounded by the manifests, not by the directory. */
final class DirectoryScan {
    static final String UNCHANGED = "0";

    private final Map<String, String> initial;
    private final Map<String, String> next;
    private final List<String> mountPoints;

    /** The digests of the entries that a manifest names. */
    private final Map<String, String> found = new HashMap<>();

    /** The entries of a manifest that something else depends on: a written file below them, or a hard link. */
    private final Set<String> needed = new HashSet<>();

    private BigInteger written = BigInteger.ZERO;
    private long bytes;
    private boolean invalidNames;

    /** @param next the initial files of the successor */
    DirectoryScan(Map<String, String> initial, Map<String, String> next, List<String> mountPoints) {
        this.initial = initial;
        this.next = next;
        this.mountPoints = mountPoints;
    }

    DirectoryScan read(VolumeArchives archives, String volume) throws IOException, EngineUnavailableException {
        archives.read(
                VolumeArchives.Tree.ofVolume(volume),
                (name, entry, content) ->
                        add(name, entry, VolumeArchives.digest(entry, content, OutputStream.nullOutputStream())));
        return this;
    }

    void add(String name, TarArchiveEntry entry, String digest) {
        bytes += entry.getSize();
        invalidNames |= (name + entry.getLinkName()).contains("\uFFFD");
        if (isKnown(name)) {
            found.put(name, digest);
        }
        if (entry.isLink() && isKnown(entry.getLinkName()) && !digest.equals(initial.get(name))) {
            needed.add(entry.getLinkName());
        }
        // Docker creates directories and empty files as mount points.
        if (digest.equals(initial.get(name))
                || digest.equals(DIRECTORY)
                || (entry.getSize() == 0 && mountPoints.contains(name))) {
            return;
        }
        written = written.xor(hash(name, digest));
        parents(name).stream().filter(this::isKnown).forEach(needed::add);
    }

    private boolean isKnown(String name) {
        return initial.containsKey(name) || next.containsKey(name);
    }

    private static List<String> parents(String name) {
        return IntStream.range(0, name.length())
                .filter(i -> name.charAt(i) == '/')
                .mapToObj(i -> name.substring(0, i))
                .toList();
    }

    private static BigInteger hash(String name, String digest) {
        return new BigInteger(
                1, VolumeArchives.sha256().digest((name + "\0" + digest).getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns a digest of what tasks have written, replaced and deleted, or {@link #UNCHANGED}. */
    String changes() {
        return initial.keySet().stream()
                .filter(name -> !found.containsKey(name))
                .map(name -> hash(name, "deleted"))
                .reduce(written, BigInteger::xor)
                .toString(Character.MAX_RADIX);
    }

    long bytes() {
        return bytes;
    }

    /** Returns whether a copy would rename a file, because its name is not UTF-8. */
    boolean hasInvalidNames() {
        return invalidNames;
    }

    /** Returns the entries to take from the new initial files: those that differ from the old ones, and missing parents. */
    Set<String> updates() {
        var updates = new HashSet<String>();
        next.forEach((name, digest) -> {
            if (!digest.equals(initial.get(name))) {
                updates.add(name);
                parents(name).stream()
                        .filter(parent -> !DIRECTORY.equals(found.get(parent)))
                        .forEach(updates::add);
            }
        });
        return updates;
    }

    /** Returns the initial files that the new ones lack, unless a task has changed them. */
    Set<String> removals() {
        var removals = new HashSet<String>();
        initial.forEach((name, digest) -> {
            if (!next.containsKey(name) && digest.equals(found.get(name)) && !needed.contains(name)) {
                removals.add(name);
            }
        });
        return removals;
    }

    /** Returns whether an update would replace something that a task has written. */
    boolean conflicts() {
        return updates().stream()
                .anyMatch(name -> found.containsKey(name)
                        && !Objects.equals(found.get(name), next.get(name))
                        && (needed.contains(name) || !Objects.equals(found.get(name), initial.get(name))));
    }
}

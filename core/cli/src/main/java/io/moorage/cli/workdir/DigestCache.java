package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.trust.NativeCrypto;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/** The parts of a directory's segments at its last upload, so that unchanged files are not read again. Losing it costs only time. */
final class DigestCache {
    private final Path file;
    private final Map<String, List<BundleManifest.Part>> stored = new HashMap<>();
    private final Map<String, List<BundleManifest.Part>> current = new ConcurrentHashMap<>();

    DigestCache(Path moorHome, Path directory) {
        NativeCrypto.useSpareDirectory(moorHome); // Hashing loads the library before any transfer does.
        var name = BundleManifest.digest(
                directory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8));
        file = moorHome.resolve("workdirs").resolve(name);
        try {
            for (var line : Files.readAllLines(file)) {
                var words = line.split(" ", -1);
                stored.computeIfAbsent(words[0], version -> new ArrayList<>())
                        .add(new BundleManifest.Part(words[1], Integer.parseInt(words[2])));
            }
        } catch (IOException | RuntimeException missingOrDamaged) {
            stored.clear();
        }
    }

    /** Returns a segment's parts, and reads its files unless they are known. Thread-safe. */
    List<BundleManifest.Part> partsOf(Segment segment, LongConsumer progress) throws IOException {
        var version = segment.version();
        var parts = new ArrayList<>(version.map(stored::get).orElse(List.of()));
        if (parts.stream().mapToLong(BundleManifest.Part::size).sum() == segment.bytes()) {
            progress.accept(segment.bytes());
        } else {
            parts.clear();
            parts.addAll(segment.hash(progress));
        }
        version.ifPresent(key -> current.put(key, parts));
        return parts;
    }

    /** Keeps the segments that {@link #partsOf} has seen. */
    void save() {
        if (!current.equals(stored)) {
            var text = new StringBuilder();
            current.forEach((version, parts) ->
                    parts.forEach(part -> text.append(version + " " + part.sha256() + " " + part.size() + "\n")));
            write(text);
        }
    }

    /** Forgets everything, because a file's content differs from what is known of it. */
    void clear() {
        write("");
    }

    private void write(CharSequence text) {
        try {
            var directory = Files.createDirectories(Objects.requireNonNull(file.getParent()));
            var next = Files.writeString(Files.createTempFile(directory, "next", ""), text);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException readOnlyHome) {
            // The next upload reads all files again.
        }
    }
}

package io.moorage.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * The input files of a compilation, now and at the last build. The last build's are in a zip: the text of each Java file and
 * POM, an empty entry for any other file, and its time and size as the entry's comment.
 */
final class Snapshot {
    /** A file that was written since the last build. It is absent on one side if it was added or deleted. */
    record Edit(String name, Optional<String> before, Optional<String> after) {}

    private final Path file;
    private final Path module;
    private final Map<String, String> stamps = new TreeMap<>();
    private final Map<String, String> savedStamps = new HashMap<>();
    /** Each file is read once, so that an edit during this run is not saved without being noticed. */
    private final Map<String, String> texts = new HashMap<>();

    /** Takes the inputs as files or directories, which need not exist. */
    Snapshot(Path file, Path module, List<Path> inputs) throws IOException {
        this.file = file;
        this.module = module;
        for (var input : inputs) {
            if (Files.exists(input)) {
                try (var paths = Files.walk(input)) {
                    for (var path : paths.filter(Files::isRegularFile).toList()) {
                        var attributes = Files.readAttributes(path, BasicFileAttributes.class);
                        stamps.put(
                                module.relativize(path).toString(),
                                attributes.lastModifiedTime().toMillis() + " " + attributes.size());
                    }
                }
            }
        }
        if (Files.exists(file)) {
            try (var zip = new ZipFile(file.toFile())) {
                zip.stream().forEach(entry -> savedStamps.put(entry.getName(), entry.getComment()));
            } catch (ZipException damaged) {
                Files.delete(file); // Every file then counts as added.
            }
        }
    }

    /** Returns the present files, relative to the module. */
    Set<String> names() {
        return stamps.keySet();
    }

    List<Edit> edits() throws IOException {
        var edits = new ArrayList<Edit>();
        if (stamps.equals(savedStamps)) {
            return edits;
        }
        var names = new TreeSet<>(savedStamps.keySet());
        names.addAll(stamps.keySet());
        for (var name : names) {
            var after = stamps.containsKey(name) ? Optional.of(text(name)) : Optional.<String>empty();
            if (!Objects.equals(stamps.get(name), savedStamps.get(name))) {
                var before = savedStamps.containsKey(name) ? Optional.of(savedText(name)) : Optional.<String>empty();
                edits.add(new Edit(name, before, after));
            }
        }
        return edits;
    }

    void save() throws IOException {
        if (stamps.equals(savedStamps)) {
            return;
        }
        var partial = Path.of(file + ".new");
        Files.createDirectories(partial.resolveSibling(""));
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(partial)))) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (var stamp : stamps.entrySet()) {
                var entry = new ZipEntry(stamp.getKey());
                entry.setComment(stamp.getValue());
                zip.putNextEntry(entry);
                zip.write(text(stamp.getKey()).getBytes(UTF_8));
            }
        }
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private String text(String name) throws IOException {
        var text = texts.get(name);
        if (text == null) {
            boolean compiled = name.endsWith(".java") || name.endsWith("pom.xml");
            text = compiled ? new String(Files.readAllBytes(module.resolve(name)), UTF_8) : "";
            texts.put(name, text);
        }
        return text;
    }

    private String savedText(String name) throws IOException {
        try (var zip = new ZipFile(file.toFile());
                var in = zip.getInputStream(zip.getEntry(name))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}

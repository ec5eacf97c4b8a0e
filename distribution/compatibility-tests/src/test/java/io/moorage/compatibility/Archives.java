package io.moorage.compatibility;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Reads and writes sets of files, as maps from relative path to content. */
final class Archives {
    private Archives() {}

    /** Reads a directory or a zip file. */
    static SortedMap<String, byte[]> read(Path source) throws IOException {
        if (!Files.isDirectory(source)) {
            try (var zip = FileSystems.newFileSystem(source)) {
                return read(zip.getPath("/"));
            }
        }
        var files = new TreeMap<String, byte[]>();
        try (var paths = Files.walk(source)) {
            for (var file : paths.filter(Files::isRegularFile).toList()) {
                files.put(source.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return files;
    }

    /** Writes a zip file whose bytes depend only on the files. */
    static void write(Path zip, SortedMap<String, byte[]> files) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(zip))) {
            for (var file : files.entrySet()) {
                var entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
    }

    static void extract(Path zip, Path directory) throws IOException {
        for (var file : read(zip).entrySet()) {
            var target = directory.resolve(file.getKey());
            Files.createDirectories(target.getParent());
            Files.write(target, file.getValue());
        }
    }
}

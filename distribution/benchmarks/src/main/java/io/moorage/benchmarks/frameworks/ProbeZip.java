package io.moorage.benchmarks.frameworks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs a class of the benchmarks, with its nested classes, as a plugin. */
final class ProbeZip {
    private ProbeZip() {}

    /** Writes {@code ID.zip}. The keys of the resources are absolute paths. */
    static Path write(Path directory, String id, Class<?> extension, Map<String, String> resources) throws IOException {
        var file = directory.resolve(id + ".zip");
        try (var out = new ZipOutputStream(Files.newOutputStream(file))) {
            add(out, "plugin.properties", "plugin.id=%s%nplugin.version=1.0.0%n".formatted(id));
            add(out, "classes/META-INF/extensions.idx", extension.getName() + "\n");
            for (var resource : resources.entrySet()) {
                add(out, "classes" + resource.getKey(), resource.getValue());
            }
            for (var member : extension.getNestMembers()) {
                var path = "/%s.class".formatted(member.getName().replace('.', '/'));
                try (var in = Objects.requireNonNull(extension.getResourceAsStream(path))) {
                    out.putNextEntry(new ZipEntry("classes" + path));
                    in.transferTo(out);
                }
            }
        }
        return file;
    }

    private static void add(ZipOutputStream out, String name, String text) throws IOException {
        out.putNextEntry(new ZipEntry(name));
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}

package io.moorage.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packages {@link NotePlugin} for installation. */
final class NotePluginZip {
    private NotePluginZip() {}

    static Path write(Path directory) throws IOException {
        var name = NotePlugin.class.getName();
        var classFile = name.replace('.', '/') + ".class";
        var file = Files.createDirectories(directory).resolve("note.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("plugin.properties"));
            zip.write(
                    "plugin.id=note\nplugin.version=1.0.0\nplugin.requires=>=0.1.0\n".getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("classes/META-INF/extensions.idx"));
            zip.write(name.getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("classes/" + classFile));
            Files.copy(Path.of("target/test-classes", classFile), zip);
        }
        return file;
    }

    /** Returns the body of the request that installs a zip. */
    static JsonNode installRequest(Path zip) throws IOException, NoSuchAlgorithmException {
        var sha256 = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(zip));
        return JsonNodeFactory.instance
                .objectNode()
                .put("file", zip.getFileName().toString())
                .put("sha256", HexFormat.of().formatHex(sha256));
    }
}

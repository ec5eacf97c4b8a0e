package io.moorage.hosting;

import io.moorage.api.PluginId;
import io.moorage.codec.Sha256;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Properties;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A plugin's zip as it tells of itself, read without running any of its code.
 *
 * @param requires which versions of the SPI it runs on, as {@link SpiVersions} reads it; {@code *} for any
 * @param sha256 of the file's bytes, in hexadecimal digits
 * @param allocates whether it is an allocator and no scheduler
 */
public record PluginZip(Path file, PluginId id, String version, String requires, String sha256, boolean allocates) {
    static final int DESCRIPTOR_BYTES_MAX = 64 * 1024;
    private static final String DESCRIPTOR = "plugin.properties";

    public static PluginZip read(Path file) throws IOException, PluginRefusedException {
        ZipUnpacking.checkSize(file);
        var properties = descriptor(file);
        var id = properties.getProperty("plugin.id", "").strip();
        var version = properties.getProperty("plugin.version", "").strip();
        if (id.isEmpty() || version.isEmpty()) {
            throw new PluginRefusedException(
                    "The zip's plugin.properties has no %s.".formatted(id.isEmpty() ? "plugin.id" : "plugin.version"));
        }
        try {
            return new PluginZip(
                    file,
                    new PluginId(id),
                    version,
                    properties.getProperty("plugin.requires", "*").strip(),
                    Sha256.of(file),
                    "allocator".equals(properties.getProperty("plugin.kind", "").strip()));
        } catch (IllegalArgumentException e) {
            throw new PluginRefusedException("The zip's plugin.id is invalid: %s".formatted(e.getMessage()), e);
        }
    }

    private static Properties descriptor(Path file) throws IOException, PluginRefusedException {
        try (var zip = new ZipFile(file.toFile())) {
            var entry = zip.getEntry(DESCRIPTOR);
            if (entry == null) {
                throw new PluginRefusedException(
                        "The zip has no plugin.properties at its root. A plugin needs that file, with plugin.id and plugin.version, and either classes in classes/ or jars in lib/.");
            }
            try (var in = zip.getInputStream(entry)) {
                var bytes = in.readNBytes(DESCRIPTOR_BYTES_MAX + 1);
                if (bytes.length > DESCRIPTOR_BYTES_MAX) {
                    throw new PluginRefusedException(
                            "The zip's plugin.properties is larger than %d bytes.".formatted(DESCRIPTOR_BYTES_MAX));
                }
                var properties = new Properties();
                properties.load(new StringReader(new String(bytes, StandardCharsets.UTF_8)));
                return properties;
            }
        } catch (ZipException e) {
            throw new PluginRefusedException("The file is not a readable zip: %s.".formatted(e.getMessage()), e);
        } catch (IllegalArgumentException e) {
            throw new PluginRefusedException(
                    "The zip's plugin.properties cannot be read: %s.".formatted(e.getMessage()), e);
        }
    }
}

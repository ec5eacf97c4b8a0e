package io.moorage.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;

/**
 * A plugin whose source is one file in {@code examples}, compiled against the test's class path.
 *
 * @param classes the directory with its classes
 */
record ExamplePlugin(String className, Path classes) {
    /** Compiles {@code examples/NAME.java}, whose package is {@code demo}, into an empty directory. */
    static ExamplePlugin compile(String name, Path directory) {
        var messages = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        messages,
                        messages,
                        "--release=21",
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        directory.toString(),
                        "../../examples/%s.java".formatted(name));
        if (exitCode != 0) {
            throw new AssertionError(messages.toString(StandardCharsets.UTF_8));
        }
        return new ExamplePlugin("demo." + name, directory);
    }

    /** Writes the plugin's zip. */
    Path zip(Path file, String id, String version) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(file));
                var files = Files.list(classes.resolve("demo"))) {
            zip.putNextEntry(new ZipEntry("plugin.properties"));
            zip.write("plugin.id=%s\nplugin.version=%s\n".formatted(id, version).getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("classes/META-INF/extensions.idx"));
            zip.write(className.getBytes(StandardCharsets.UTF_8));
            for (var compiled : files.toList()) {
                zip.putNextEntry(new ZipEntry("classes/demo/" + compiled.getFileName()));
                Files.copy(compiled, zip);
            }
        }
        return file;
    }
}

package io.moorage.server.agent;

import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the directory of a Java installation. The result is absolute, because tasks run in their sandboxes. */
final class JavaHome implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
        var home = Path.of(text).toAbsolutePath();
        var java = home.resolve("bin/java");
        if (!Files.isRegularFile(java) || !Files.isExecutable(java)) {
            throw new TypeConversionException(
                    "'%s' has no executable bin/java; specify the directory of a Java installation".formatted(text));
        }
        return home;
    }
}

package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.hosting.SpiVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Reads the sources, because methods state their version only in Javadoc. */
class SpiVersionTest {
    private static final Pattern SINCE = Pattern.compile("(?:@since |\\(since = \")([0-9]+\\.[0-9]+)");

    @Test
    void shouldLetAPluginRequireEveryVersionThatTheApiNames() throws IOException {
        var firstUse = new TreeMap<String, Path>();
        for (var module : List.of("core/api", "core/workload", "core/operator", "plugins/plugin-testkit")) {
            try (var files = Files.walk(Path.of("../..", module, "src/main/java"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    SINCE.matcher(Files.readString(file))
                            .results()
                            .forEach(since -> firstUse.putIfAbsent(since.group(1), file));
                }
            }
        }

        assertThat(firstUse).containsKey("0.6");
        firstUse.forEach((version, file) -> assertThat(SpiVersions.isUnknown(version + ".0"))
                .as("%s is marked since %s. Add that version to SpiVersions.", file, version)
                .isFalse());
    }
}

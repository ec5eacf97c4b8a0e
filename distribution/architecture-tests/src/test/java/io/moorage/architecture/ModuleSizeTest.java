package io.moorage.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits the lines of Java in each module's {@code src/main}, with comments and blank lines. */
class ModuleSizeTest {
    private static final int LINES_MAX = 30_000;
    private static final Pattern MODULE = Pattern.compile("<module>\\s*(\\S+?)\\s*</module>");

    /** One state machine, whose handlers all work on the same state. */
    private static final String ENGINE = "core/engine";

    @Test
    void shouldKeepEveryModuleButTheEngineWithinTheLimit() throws IOException {
        assertThat(oversized(Path.of("../..")))
                .as(
                        "These modules have more than %d lines. What to do: delete code, or move a group of packages to a new module",
                        LINES_MAX)
                .containsOnlyKeys(ENGINE);
    }

    @Test
    void shouldCountOnlyTheMainJavaFilesOfEachModule(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("pom.xml"), "<module>full</module><module>over</module><module>empty</module>");
        write(root.resolve("full/src/main/java/A.java"), LINES_MAX);
        write(root.resolve("full/src/main/resources/a.txt"), 1);
        write(root.resolve("full/src/test/java/ATest.java"), 1);
        write(root.resolve("over/src/main/java/A.java"), LINES_MAX);
        write(root.resolve("over/src/main/java/b/B.java"), 1);

        assertThat(oversized(root)).isEqualTo(Map.of("over", LINES_MAX + 1));
    }

    private static Map<String, Integer> oversized(Path root) throws IOException {
        var sizes = new TreeMap<String, Integer>();
        var modules = MODULE.matcher(Files.readString(root.resolve("pom.xml")));
        while (modules.find()) {
            int lines = javaLines(root.resolve(modules.group(1)).resolve("src/main"));
            if (lines > LINES_MAX) {
                sizes.put(modules.group(1), lines);
            }
        }
        return sizes;
    }

    private static int javaLines(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        int lines = 0;
        try (var files = Files.walk(directory)) {
            for (var file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                lines += Files.readAllLines(file).size();
            }
        }
        return lines;
    }

    private static void write(Path file, int lines) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "\n".repeat(lines));
    }
}

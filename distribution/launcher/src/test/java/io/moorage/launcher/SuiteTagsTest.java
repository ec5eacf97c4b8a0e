package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the repository's test tags against the suites of {@code ./moor test --full}. */
class SuiteTagsTest {
    private static final Path ROOT = Path.of("../..");

    /** Consecutive tag annotations of one class or method. */
    private record Tags(Path file, List<String> names) {}

    @Test
    void shouldAssignEveryLongTestToASuite() throws IOException {
        var suites = suites();

        assertThat(tags())
                .filteredOn(tags -> tags.names().contains("full"))
                .isNotEmpty()
                .filteredOn(tags -> tags.names().stream().noneMatch(suites::contains))
                .as("tests tagged 'full' without an adjacent tag from %s", suites)
                .isEmpty();
    }

    @Test
    void shouldHaveTestsInEverySuite() throws IOException {
        assertThat(tags().stream().flatMap(tags -> tags.names().stream()).distinct())
                .containsAll(suites());
    }

    private static List<String> suites() throws IOException {
        var script = Files.readString(Path.of("scripts/test.sh"));
        return List.of(matches("^SUITES=\"(.+)\"", script).getFirst().split(" ", -1));
    }

    private static List<Tags> tags() throws IOException {
        var tags = new ArrayList<Tags>();
        for (var module : matches("<module>(.+)</module>", Files.readString(ROOT.resolve("pom.xml")))) {
            for (var file : sources(ROOT.resolve(module).resolve("src/test/java"))) {
                for (var lines : matches("^((?: *@Tag\\(.*\\n)+)", Files.readString(file))) {
                    tags.add(new Tags(file, matches("\"(.+?)\"", lines)));
                }
            }
        }
        return tags;
    }

    private static List<Path> sources(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

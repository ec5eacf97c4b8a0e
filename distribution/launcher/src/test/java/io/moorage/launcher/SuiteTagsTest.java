package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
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

    /** The runner selects whole classes by this tag, and would leave out a class that also has "full". */
    @Test
    void shouldPutTheGateTagOnlyOnClassesOutsideTheLongTier() throws IOException {
        assertThat(tags())
                .filteredOn(tags -> tags.names().contains("gate"))
                .allSatisfy(tags -> assertThat(tags.file())
                        .content()
                        .doesNotContainPattern("(?m)^ +@Tag\\(\"gate\"\\)|^@Tag\\(\"full\"\\)"));
    }

    @Test
    void shouldHaveTestsInEverySuite() throws IOException {
        assertThat(tags().stream().flatMap(tags -> tags.names().stream()).distinct())
                .containsAll(suites());
    }

    /** The runner finds a suite's classes by the tags in their own files, and keeps its results by class name. */
    @Test
    void shouldLetTheRunnerFindEveryClassOfASuite() throws IOException {
        var suites = suites();

        assertThat(tags())
                .filteredOn(tags -> !isBenchmark(tags.file()))
                .filteredOn(tags -> tags.names().stream().anyMatch(suites::contains))
                .allSatisfy(tags -> {
                    assertThat(tags.file().toString()).endsWith("Test.java");
                    assertThat(Files.readString(tags.file())).doesNotContainPattern("(?m)^(public )?abstract class");
                });
        assertThat(sources())
                .map(file -> file.toString().replaceFirst(".*/src/test/java/", ""))
                .filteredOn(name -> name.endsWith("Test.java"))
                .doesNotHaveDuplicates();
    }

    /** The tiers list their classes by that suffix, and run none of the others. */
    @Test
    void shouldNameEveryClassWithTestsSoThatATierRunsIt() throws IOException {
        var withTests = new ArrayList<Path>();
        for (var file : sources()) {
            var text = Files.readString(file);
            if (!matches("^ *(@\\w*Test\\w*)\\b", text).isEmpty()
                    && matches("^(?:public )?(abstract class|interface) ", text).isEmpty()) {
                withTests.add(file);
            }
        }

        // MotoTest runs that class in a network namespace.
        assertThat(withTests)
                .filteredOn(file -> !file.toString().endsWith("Test.java") && !isBenchmark(file))
                .map(file -> file.getFileName().toString())
                .containsExactly("Ec2Scenarios.java");
    }

    /** {@code QuickTierRule} comes with those fixtures. */
    @Test
    void shouldApplyTheQuickTierRuleToEveryModuleThatStartsAJvm() throws IOException {
        var poms = new TreeSet<Path>();
        for (var file : sources()) {
            var text = Files.readString(file);
            // The quick tier has no class of these modules.
            if (text.contains("java.home\")") && !file.toString().matches(".*/(vm|architecture)-tests/.*")) {
                poms.add(Path.of(file.toString().replaceFirst("/src/test/.*", "/pom.xml")));
            }
        }

        assertThat(poms)
                .isNotEmpty()
                .allSatisfy(pom -> assertThat(pom).content().contains("moorage-testing"));
    }

    /** Otherwise the class would keep its result after a change to the document. */
    @Test
    void shouldListEveryClassThatReadsADocument() throws IOException {
        var listed = matches("^(\\w+Test) +\\S+$", Files.readString(Path.of("scripts/test-state.sh")));
        var readers = new ArrayList<String>();
        for (var file : sources()) {
            if (!matches("(?:resolve|Path\\.of)\\(\\s*\"(?!target/)([^\"]*\\.md)\"", Files.readString(file))
                    .isEmpty()) {
                readers.add(file.getFileName().toString().replace(".java", ""));
            }
        }

        assertThat(readers)
                .as("classes for document_readers in test-state.sh")
                .isNotEmpty()
                .isSubsetOf(listed);
    }

    /** A benchmark runs only by name. Its tags tell what to install. */
    private static boolean isBenchmark(Path file) {
        return file.toString().endsWith("Benchmark.java");
    }

    private static List<String> suites() throws IOException {
        var script = Files.readString(Path.of("scripts/test.sh"));
        return List.of(matches("^SUITES=\"(.+)\"", script).getFirst().split(" ", -1));
    }

    private static List<Tags> tags() throws IOException {
        var tags = new ArrayList<Tags>();
        for (var file : sources()) {
            for (var lines : matches("^((?: *@Tag\\(.*\\n)+)", Files.readString(file))) {
                tags.add(new Tags(file, matches("\"(.+?)\"", lines)));
            }
        }
        return tags;
    }

    private static List<Path> sources() throws IOException {
        var sources = new ArrayList<Path>();
        for (var module : matches("<module>(.+)</module>", Files.readString(ROOT.resolve("pom.xml")))) {
            sources.addAll(sources(ROOT.resolve(module).resolve("src/test/java")));
        }
        return sources;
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

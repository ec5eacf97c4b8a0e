package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Executes every step of the plugin tutorials. */
@EnabledOnOs(OS.LINUX)
@Tag("full")
@Tag("packaging")
class PluginTutorialsTest {
    @BeforeAll
    static void removeInternalTypesFromTheApiJars() throws IOException {
        try (var shell = new AuthorShell("none")) {
            shell.output("'%s/distribution/launcher/scripts/split-api.sh' '%s'"
                    .formatted(AuthorShell.ROOT, AuthorShell.LAUNCHER));
        }
    }

    @ParameterizedTest
    @CsvSource({"isolator, guard", "resource-type, licenses", "workload-kind, crew"})
    void shouldLeadFromAnEmptyDirectoryToARunningPlugin(String kind, String project) throws IOException {
        follow(read(kind), project);
    }

    /** The only change to the tutorial is that its package comes from an index on loopback. */
    @Test
    @Tag("uv")
    void shouldGiveANewKindTheTaskFieldsVolumesAndPythonEnvironments(@TempDir Path directory) throws IOException {
        var wheels = new TestWheels(directory);
        var wheel = wheels.publish("humanize", "1");

        try (var index = new PythonIndex(wheels)) {
            var requirements = "printf '%%s\\n' '--index-url http://%s/simple' humanize".formatted(index.address());
            follow(read("scheduler").replace("echo humanize", requirements), "hello");

            assertThat(index.downloads(wheel)).isPositive();
        }
    }

    private static String read(String kind) throws IOException {
        return Files.readString(AuthorShell.ROOT.resolve("docs/extend/your-first-%s.md".formatted(kind)));
    }

    private static void follow(String text, String project) throws IOException {
        var tutorial = Tutorial.read(text);
        assertThat(tutorial.steps()).hasSizeGreaterThanOrEqualTo(10);

        try (var shell = new AuthorShell(project)) {
            shell.linkBuild();
            shell.follow(tutorial);
        }
    }
}

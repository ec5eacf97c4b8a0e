package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Executes every step of the plugin tutorials. */
@EnabledOnOs(OS.LINUX)
@Tag("full")
@Tag("packaging")
class PluginTutorialsTest {
    @ParameterizedTest
    @CsvSource({"scheduler, hello", "isolator, guard", "resource-type, licenses"})
    void shouldLeadFromAnEmptyDirectoryToARunningPlugin(String kind, String project) throws IOException {
        var tutorial =
                Tutorial.read(Files.readString(AuthorShell.ROOT.resolve("docs/your-first-%s.md".formatted(kind))));
        assertThat(tutorial.steps()).hasSizeGreaterThan(10);

        try (var shell = new AuthorShell(project)) {
            shell.linkBuild();
            shell.follow(tutorial);
        }
    }
}

package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Executes every step of the plugin tutorials. */
@EnabledOnOs(OS.LINUX)
@Tag("full")
@Tag("packaging")
class PluginTutorialsTest {
    @ParameterizedTest
    @ValueSource(strings = {"Crew", "CrewScheduler", "CrewSchedulerFactory"})
    void shouldShowTheSourceOfTheExampleCrew(String name) throws IOException {
        var source = Files.readString(
                AuthorShell.ROOT.resolve("plugins/example-crew/src/main/java/io/moorage/crew/%s.java".formatted(name)));

        assertThat(Files.readString(AuthorShell.ROOT.resolve("docs/extend/your-first-workload-kind.md")))
                .contains(source.replace("io.moorage.crew", "demo"));
    }

    @ParameterizedTest
    @CsvSource({"scheduler, hello", "isolator, guard", "resource-type, licenses", "workload-kind, crew"})
    void shouldLeadFromAnEmptyDirectoryToARunningPlugin(String kind, String project) throws IOException {
        var tutorial = Tutorial.read(
                Files.readString(AuthorShell.ROOT.resolve("docs/extend/your-first-%s.md".formatted(kind))));
        assertThat(tutorial.steps()).hasSizeGreaterThan(10);

        try (var shell = new AuthorShell(project)) {
            shell.linkBuild();
            Files.createSymbolicLink(shell.home().resolve("moorage/examples"), AuthorShell.ROOT.resolve("examples"));
            shell.follow(tutorial);
        }
    }
}

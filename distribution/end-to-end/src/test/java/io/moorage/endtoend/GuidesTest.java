package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of every guide as they are printed, and compares their output with the guide's. */
@Tag("gate")
@Tag("root")
@Tag("hosts")
class GuidesTest {
    private GuideShell shell;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        shell = new GuideShell(home);
    }

    @AfterEach
    void stop() throws Exception {
        shell.stop();
    }

    @Test
    void shouldHaveATestForEveryGuide() throws IOException {
        var tested = Stream.of(GuidesTest.class.getDeclaredMethods())
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(ValueSource.class)))
                .flatMap(source -> Stream.of(source.strings()))
                .map(GuidesTest::page)
                .toList();

        try (var files = Files.list(AuthorShell.ROOT.resolve("docs/guides"))) {
            assertThat(files).containsExactlyInAnyOrderElementsOf(tested);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"first-service", "https"})
    void shouldCompleteAShortGuide(String name) throws IOException {
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @ParameterizedTest
    @ValueSource(strings = {"ci", "notifications", "sharing"})
    void shouldCompleteAnOperatorsGuide(String name) throws IOException {
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("patroni")
    @ParameterizedTest
    @ValueSource(strings = "database")
    void shouldCompleteAGuideWithADatabase(String name) throws IOException {
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("postgres")
    @ParameterizedTest
    @ValueSource(strings = "troubleshooting")
    void shouldCompleteALongGuide(String name) throws IOException {
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("pytorch")
    @ParameterizedTest
    @ValueSource(strings = {"training", "notebook"})
    void shouldCompleteAGuideInAPythonEnvironment(String name) throws IOException {
        shell.addToPath(AuthorShell.ROOT.resolve(".build/pytorch/bin"));
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("docker")
    @Tag("postgres")
    @ParameterizedTest
    @ValueSource(strings = "compose")
    void shouldCompleteAGuideWithDocker(String name) throws Exception {
        var docker = new HostDocker(shell.host());
        try {
            docker.awaitReady();
            shell.host().output(ComposeTest.IMPORT);
            follow(name);
        } finally {
            docker.stop();
        }
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("onnx")
    @Tag("uv")
    @ParameterizedTest
    @ValueSource(strings = "model")
    void shouldCompleteAGuideWithAModel(String name) throws Exception {
        ModelMirror.start(shell);
        follow(name);
    }

    private void follow(String name) throws IOException {
        var steps = Tutorial.read(Files.readString(page(name))).steps();
        assertThat(steps)
                .as("commands with their output")
                .anyMatch(step ->
                        step instanceof Tutorial.Type type && !type.seen().isEmpty());
        shell.follow(new Guide(steps));
    }

    private static Path page(String name) {
        return AuthorShell.ROOT.resolve("docs/guides/%s.md".formatted(name));
    }
}

package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example that opens each page of the manual as it is printed, and compares the output with the page's. */
@Tag("gate")
@Tag("root")
@Tag("hosts")
class ManualExamplesTest {
    private static final Path DOCS = AuthorShell.ROOT.resolve("docs");

    /** These pages are examples from start to end. On the others, the example ends at the first section. */
    private static final Set<String> WHOLE = Set.of("start/first-service", "workloads/troubleshooting");

    /** Other classes follow these pages, which need several hosts, a build or another program. */
    private static final Pattern TESTED_ELSEWHERE = Pattern.compile(
            "start/(install|first-cluster)|workloads/spark|operate/(setup|upgrades)|extend/(your-first-.*|operators|schedulers|.*-extensions)");

    private static final Pattern WITHOUT_EXAMPLE =
            Pattern.compile("start/console|operate/checklist|reference/(limits|testing|performance)");
    private GuideShell shell;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        shell = new GuideShell(home);
    }

    @AfterEach
    void stop() throws Exception {
        shell.stop();
    }

    /** They share one cluster, as they do for a reader. An example without commands is run by DocumentedDefinitionsTest. */
    @Test
    void shouldCompleteTheExamplesOfAllOtherPages() throws IOException {
        var steps = new ArrayList<Tutorial.Step>();
        steps.add(new Tutorial.Type("moor up --detach --resources 'cpus:16;mem:16384'\n", List.of()));
        for (var page : otherPages()) {
            var example = example(page);
            assertThat(example).as("the start of %s", page).containsPattern("(?m)^```(sh|yaml)$");
            if (example.contains("```sh\n")) {
                steps.addAll(Tutorial.read(example).steps());
            }
        }
        steps.add(new Tutorial.Type("moor down --purge --yes\n", List.of()));

        assertThat(steps).hasSizeGreaterThan(30);
        shell.follow(new Guide(steps));
    }

    @ParameterizedTest
    @ValueSource(strings = {"start/first-service", "workloads/networking"})
    void shouldCompleteAShortGuide(String name) throws IOException {
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @ParameterizedTest
    @ValueSource(strings = {"workloads/local-code", "workloads/notifications", "operate/sharing"})
    void shouldCompleteAnOperatorsGuide(String name) throws IOException {
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("patroni")
    @ParameterizedTest
    @ValueSource(strings = "workloads/postgres")
    void shouldCompleteAGuideWithADatabase(String name) throws IOException {
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("postgres")
    @ParameterizedTest
    @ValueSource(strings = "workloads/troubleshooting")
    void shouldCompleteALongGuide(String name) throws IOException {
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("pytorch")
    @ParameterizedTest
    @ValueSource(strings = {"workloads/training", "workloads/logs"})
    void shouldCompleteAGuideInAPythonEnvironment(String name) throws IOException {
        shell.addToPath(AuthorShell.ROOT.resolve(".build/pytorch/bin"));
        follow(name);
    }

    @Tag("full")
    @Tag("scenarios")
    @Tag("docker")
    @Tag("postgres")
    @ParameterizedTest
    @ValueSource(strings = "workloads/compose")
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
    @ValueSource(strings = "workloads/models")
    void shouldCompleteAGuideWithAModel(String name) throws Exception {
        ModelMirror.start(shell);
        follow(name);
    }

    private void follow(String name) throws IOException {
        var steps = Tutorial.read(example(name)).steps();
        assertThat(steps)
                .as("commands with their output")
                .anyMatch(step ->
                        step instanceof Tutorial.Type type && !type.seen().isEmpty());
        shell.follow(new Guide(steps));
    }

    private static String example(String page) throws IOException {
        var text = Files.readString(DOCS.resolve(page + ".md"));
        return WHOLE.contains(page) ? text : text.split("(?m)^## ", 2)[0];
    }

    /** Returns the written pages that no other test follows. */
    private static List<String> otherPages() throws IOException {
        var named = Stream.of(ManualExamplesTest.class.getDeclaredMethods())
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(ValueSource.class)))
                .flatMap(source -> Stream.of(source.strings()))
                .toList();
        try (var files = Files.walk(DOCS, 2)) {
            return files.map(file -> DOCS.relativize(file).toString())
                    .filter(name -> name.matches("(?!contributing/)\\w+/.*\\.md"))
                    .map(name -> name.replaceFirst("\\.md$", ""))
                    .filter(page -> !named.contains(page))
                    .filter(TESTED_ELSEWHERE
                            .asMatchPredicate()
                            .or(WITHOUT_EXAMPLE.asMatchPredicate())
                            .negate())
                    .sorted()
                    .toList();
        }
    }
}

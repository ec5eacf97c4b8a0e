package io.moorage.cli.workdir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuildContextTest {
    private static final List<String> FILES =
            List.of("a.go", "b.txt", "lib/c.go", "lib/d.txt", "lib/in/b.txt", "lib/in/e.go");

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path home;

    private Path context;
    private Path dockerfile;

    @BeforeEach
    void createProject() throws IOException {
        context = home.resolve("project");
        for (var file : FILES) {
            write(file, "");
        }
        dockerfile = write("Dockerfile", "FROM scratch");
    }

    @Test
    void shouldLeaveOutOmittedFilesUnlessTheIgnoreFileIncludesThem() throws IOException {
        write(".dockerignore", "!lib/d.txt");

        assertThat(BuildContext.scan(context, dockerfile, List.of("b.txt", "lib/d.txt"), warnings::add))
                .map(entry -> entry.header().path())
                .filteredOn(path -> path.endsWith(".txt"))
                .containsExactly("lib/d.txt", "lib/in/b.txt");
    }

    @Test
    void shouldSendOnlyTheFilesOfVariablesThatTheBuildNames() throws IOException {
        for (var file : List.of(".env", ".env.production", "lib/.env.test", "lib/.env.local")) {
            write(file, "");
        }
        write("Dockerfile", "FROM scratch\n# .env\nRUN echo process.env\nCOPY .env.production .env.local /");
        write(".dockerignore", "!lib/.env.test\n**/*.local");

        assertThat(BuildContext.scan(context, dockerfile, List.of(), warnings::add))
                .map(entry -> entry.header().path())
                .filteredOn(path -> path.contains(".env"))
                .containsExactly(".env.production", "lib/.env.test");
        assertThat(warnings).singleElement().asString().contains("passwords: '.env'.", ".dockerignore");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            b.txt                   | a.go lib/c.go lib/d.txt lib/in/b.txt lib/in/e.go
            **/b.txt                | a.go lib/c.go lib/d.txt lib/in/e.go
            **.go                   | b.txt lib/d.txt lib/in/b.txt
            */*.go                  | a.go b.txt lib/d.txt lib/in/b.txt lib/in/e.go
            /lib/                   | a.go b.txt
            ./lib/../lib            | a.go b.txt
            b.txt/                  | a.go lib/c.go lib/d.txt lib/in/b.txt lib/in/e.go
            **;!./b.txt             | b.txt
            *;!lib/in               | lib/in/b.txt lib/in/e.go
            lib;!lib/in/e.go        | a.go b.txt lib/in/e.go
            l*;!*/d*                | a.go b.txt lib/d.txt
            **;!**/*.go;lib/in      | a.go lib/c.go
            !b.txt;*.txt;lib        | a.go
            '#a.go;  lib  ;'        | a.go b.txt
            [^a].*;lib              | a.go
            [!a].*;lib              | b.txt
            """)
    void shouldFollowDockersRules(String rules, String included) throws IOException {
        write(".dockerignore", rules.replace(";", "\r\n"));

        assertThat(paths()).filteredOn(FILES::contains).containsExactly(included.split(" "));
    }

    @Test
    void shouldLeaveOutAnIgnoredDirectoryInWhichNoExceptionMatches() throws IOException {
        write(".dockerignore", "lib\n!**/missing");

        assertThat(paths()).containsExactly(".dockerignore", "Dockerfile", "a.go", "b.txt");
    }

    @Test
    void shouldNotApplyTheRulesOfWorkdirsAndWarnAboutARepository() throws IOException {
        write(".gitignore", "lib");
        write(".moorignore", "a.go");
        write(".containerignore", "b.txt");
        write(".git/index", "");

        assertThat(paths()).containsAll(FILES).contains(".git/index");
        assertThat(warnings).singleElement().asString().contains(".git");
    }

    @Test
    void shouldSendADockerfileThatIsIgnoredOrOutsideUnderAnotherName() throws IOException {
        write(".dockerignore", "Dockerfile");
        assertThat(paths()).contains(ImageBuild.DETACHED_DOCKERFILE).doesNotContain("Dockerfile");

        write(".dockerignore", "");
        dockerfile = write("../App", "FROM other");
        assertThat(paths()).contains(ImageBuild.DETACHED_DOCKERFILE, "Dockerfile");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            COPY . /app                  | b.txt         | false
            '# see moorage.yaml'         | b.txt         | false
            COPY . /app                  | !moorage.yaml | true
            COPY moorage.yaml /etc/      | b.txt         | true
            COPY *.yaml /etc/            | b.txt         | true
            COPY moorage.yaml /etc/      | *.yaml        | false
            """)
    void shouldLeaveOutTheDefinitionUnlessTheUserAsksForIt(String step, String rule, boolean included)
            throws IOException {
        write("Dockerfile", "FROM scratch\n" + step);
        write(".dockerignore", rule);
        write("moorage.yaml", "");
        write("lib/moorage.yaml", "");

        assertThat(paths().contains("moorage.yaml")).isEqualTo(included);
        assertThat(paths()).contains("lib/moorage.yaml");
    }

    @Test
    void shouldNameAVirtualEnvironmentUnlessItIsIgnored() throws IOException {
        write("env/pyvenv.cfg", "");
        write(".venv/pyvenv.cfg", "");
        write(".dockerignore", "env");
        write(".moorignore", ".venv");

        assertThat(paths()).contains(".venv/pyvenv.cfg");
        assertThat(DirectoryScan.of(context, List.of(), Map.of(), Instant.EPOCH, warnings::add))
                .isNotEmpty();

        assertThat(warnings)
                .satisfiesExactly(
                        build -> assertThat(build).contains("virtual environment '.venv'", ".dockerignore"),
                        workdir -> assertThat(workdir).contains("virtual environment 'env'", ".moorignore"));
    }

    @Test
    void shouldPreferTheRulesOfTheDockerfile() throws IOException {
        write(".dockerignore", "a.go");
        write("Dockerfile.dockerignore", "b.txt");

        assertThat(paths()).contains("a.go").doesNotContain("b.txt", ".dockerignore");
    }

    @Test
    void shouldReadJoinedRulesWithByteOrderMarksAndRejectUtf16() throws IOException {
        write(".dockerignore", "\uFEFFa.go\r\n\uFEFFb.txt\r\n");
        assertThat(paths()).doesNotContain("a.go", "b.txt");

        Files.writeString(context.resolve(".dockerignore"), "a.go\r\n", StandardCharsets.UTF_16);
        assertThatThrownBy(this::paths)
                .isInstanceOfSatisfying(
                        FailedException.class, e -> assertThat(e.why()).contains("Line 1", "UTF-8"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[a", "!", "a\\"})
    void shouldRejectAMalformedRule(String rule) throws IOException {
        write(".dockerignore", "fine\n" + rule);

        assertThatThrownBy(this::paths)
                .isInstanceOfSatisfying(
                        FailedException.class,
                        failed -> assertThat(failed.why()).contains("Line 2"));
    }

    @Test
    void shouldRejectAMissingDockerfile() throws IOException {
        Files.delete(dockerfile);

        assertThatThrownBy(this::paths)
                .isInstanceOfSatisfying(
                        FailedException.class,
                        failed -> assertThat(failed.why()).contains("does not exist"));
    }

    /** The scan skips directories, which must not change the result. */
    @Test
    void shouldIncludeExactlyTheFilesThatRandomRulesDoNotIgnore() throws IOException {
        var names = List.of("*", "**", "lib", "in", "*.go", "b.txt", "?.*", "l[a-k]b", "**.txt", ".", "..");
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var rules = Stream.generate(() -> (random.nextBoolean() ? "!" : "")
                            + random.ints(1 + random.nextInt(3), 0, names.size())
                                    .mapToObj(names::get)
                                    .collect(Collectors.joining("/")))
                    .limit(4)
                    .collect(Collectors.joining("\n"));
            write(".dockerignore", rules);
            var parsed = DockerIgnore.parse(rules);

            assertThat(paths().stream().filter(FILES::contains))
                    .as("seed %d:%n%s", seed, rules)
                    .containsExactlyElementsOf(
                            FILES.stream().filter(file -> !parsed.ignores(file)).toList());
        }
    }

    private List<String> paths() throws IOException {
        return BuildContext.scan(context, dockerfile, List.of(), warnings::add).stream()
                .map(LocalEntry::header)
                .map(BundleEntry::path)
                .toList();
    }

    private Path write(String path, String content) throws IOException {
        var file = context.resolve(path).normalize();
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content, StandardCharsets.UTF_8);
    }
}

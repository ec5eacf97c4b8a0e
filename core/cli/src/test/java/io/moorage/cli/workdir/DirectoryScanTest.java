package io.moorage.cli.workdir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryScanTest {
    private static final List<String> NAMES =
            List.of("a", "b", "ab", "a.py", "b.py", ".a", "a b", "#a", "!a", "[a]", "a ", "1");
    private static final List<String> GLOBS = List.of(
            "a",
            "b",
            "*",
            "*",
            "**",
            "?",
            "a*",
            "*b",
            "*.py",
            ".*",
            "?.p[x-z]",
            "[ab]",
            "[!a]",
            "[^b]*",
            "[]a]",
            "[a",
            "[[:digit:]]",
            "\\#a",
            "#a",
            "\\!a",
            "\\[a]",
            "a b",
            "a ",
            "a\\ ");

    private final List<String> warnings = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path root;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldListTheSameFilesAsGitWithoutARepository(long seed) throws Exception {
        var rules = new ArrayList<String>();
        fill(new Random(seed), "", 3, rules);
        var withoutRepository = files(root);
        git("init", "-q", "--template=");

        var expected = git("ls-files", "-z", "--others", "--exclude-standard").split("\0", -1);

        assertThat(withoutRepository)
                .as("%s", rules)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(expected).filter(path -> !path.isEmpty()).toList());
    }

    @Test
    void shouldSendWhatGitRegardsAsTheProject(@TempDir Path home) throws Exception {
        createProject(home);

        assertThat(files(root))
                .containsExactly(".gitignore", "app/kept.log", "app/new", "data/kept.log", "module/a.log");
        assertThat(files(root.resolve("app"))).containsExactly("kept.log", "new");
        assertThat(files(root.resolve("build"))).containsExactly("main");
        assertThat(warnings).allMatch(warning -> warning.startsWith("The upload lacks what git ignores"));
    }

    @Test
    void shouldLetMoorignoreOverruleGit(@TempDir Path home) throws Exception {
        createProject(home);

        write(".moorignore", ".*ignore\nmodule\napp/kept.log\n!app/.env\n!build\n!data");

        assertThat(files(root)).containsExactly("app/.env", "app/new", "build/main", "data/kept.log", "data/rows");
    }

    @Test
    void shouldSendFilesOfVariablesOnlyByName() throws Exception {
        for (var path : List.of(".env", ".env.example", ".envrc", "a/.env.production", "b/.env/main", "c/.env")) {
            write(path, "");
        }
        write(".moorignore", ".moorignore\n!c/.env");

        assertThat(files(root)).containsExactly(".env.example", ".envrc", "b/.env/main", "c/.env");
        assertThat(warnings).singleElement().asString().contains("passwords: '.env', 'a/.env.production'.", "'!PATH'");

        var named = new Selection(root, List.of("a", "a/.env.production"), Map.of());
        assertThat(DirectoryScan.of(named, environment, Instant.EPOCH, warnings::add))
                .anyMatch(entry -> entry.header().path().equals("a/.env.production"));
        assertThat(warnings).hasSize(1);
    }

    @Test
    void shouldObeyTheGlobalExcludesWithoutAWorkingRepository() throws Exception {
        environment.put("HOME", root.toString());
        write(".config/git/ignore", ".env");
        write("app/.env", "");
        write("app/main", "");
        assertThat(files(root.resolve("app"))).containsExactly("main");
        assertThat(warnings).singleElement().asString().contains("git ignores: '.env'.");

        git("init", "-q", "--template=");
        write("app/.git/damaged", "");
        assertThat(files(root.resolve("app"))).containsExactly("main");
        assertThat(warnings)
                .filteredOn(warning -> !warning.contains("git ignores"))
                .singleElement()
                .asString()
                .contains("Cannot run 'git status'");
    }

    @Test
    void shouldLetOnlyMoorignoreIncludeTheRepositoryOrAnOutput() throws IOException {
        write(".gitignore", "*\n!*/\n!*.pt\n!config");
        for (var path : List.of(".git/config", "sub/.git/config", "model.pt", "base.pt", "data.csv", "big.pt")) {
            write(path, "");
        }
        write("sub/.gitignore", "!.*");
        assertThat(files(root, "model.pt")).containsExactly("base.pt", "big.pt", "sub/.gitignore");

        write(".moorignore", "!model.pt\n!data.csv\nbig.pt\nsub");
        assertThat(files(root, "model.pt")).containsExactly("base.pt", "data.csv", "model.pt");
    }

    @Test
    void shouldObeyTheRepositoryAboveUnlessItExcludesTheDirectoryItself() throws Exception {
        git("init", "-q", "--template=");
        write(".git/info/exclude", "*.log");
        write(".gitignore", "\uFEFF.env\r\n/build\r\n");
        for (var path : List.of("app/.env", "app/a.log", "app/main", "build/main")) {
            write(path, "");
        }

        assertThat(files(root.resolve("app"))).containsExactly("main");
        assertThat(files(root.resolve("build"))).containsExactly("main");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UTF-8          | UTF-16LE       | secret.txt;
            UTF-8          | x-UTF-16LE-BOM | secret.txt;
            UTF-8          | ISO-8859-1     | résumé.txt;
            UTF-8          | UTF-8          | secret.txt\\t;
            UTF-8          | UTF-8          | secret.txt\u00A0 ;
            UTF-8          | UTF-8          | \uFEFFsecret.txt;
            """)
    void shouldNameTheLineOfADamagedRuleInsteadOfUploadingItsFile(Charset first, Charset second, String appended)
            throws IOException {
        write("secret.txt", "");
        write("résumé.txt", "");
        for (var name : List.of(".gitignore", ".moorignore")) {
            var file = Files.writeString(root.resolve(name), "*.log\r\n", first);
            Files.writeString(
                    file, appended.replace(";", "\r\n").replace("\\t", "\t"), second, StandardOpenOption.APPEND);

            assertThatThrownBy(() -> files(root)).isInstanceOfSatisfying(FailedException.class, e -> {
                assertThat(e.what()).contains(name);
                assertThat(e.why()).startsWith("Line 2: ");
            });
            Files.delete(file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-UTF-16LE-BOM", "UTF-16", "UTF-16LE", "UTF-32"})
    void shouldRejectAnIgnoreFileThatIsNotUtf8(Charset charset) throws IOException {
        Files.writeString(root.resolve(".gitignore"), "# private\nsecret.txt\n", charset);

        assertThatThrownBy(() -> files(root))
                .isInstanceOfSatisfying(
                        FailedException.class, e -> assertThat(e.why()).contains("Line 1", "UTF-8"));
    }

    @Test
    void shouldAcceptWideNamesAndFlawsWithoutEffect() throws IOException {
        write("main", "");
        write("secret.txt", "");
        Files.writeString(root.resolve(".gitignore"), "# café\n*.log\t\n", StandardCharsets.ISO_8859_1);
        write(".moorignore", "数据\nданные\n.*\nsecret.txt\n");

        assertThat(files(root)).containsExactly("main");
    }

    @Test
    void shouldNotTrustGitWithAFileThatItCannotRead() throws Exception {
        git("init", "-q", "--template=");
        write("secret.txt", "");
        write(".gitignore", ".*\rsecret.txt\r");
        assertThat(files(root)).isEmpty();

        write(".gitignore", ".*");
        write(".git/info/exclude", "*.log\rsecret.txt\r");
        assertThatThrownBy(() -> files(root)).hasMessageContaining("info/exclude");
    }

    @Test
    void shouldLimitAnIgnoreFile() throws IOException {
        for (var text : List.of("\n".repeat(IgnoreFile.LINES_MAX + 1), "#".repeat(IgnoreFile.BYTES_MAX + 1))) {
            write(".moorignore", text);
            assertThatThrownBy(() -> files(root))
                    .isInstanceOfSatisfying(
                            FailedException.class, e -> assertThat(e.why()).contains("8 MiB or 200000 lines"));
        }
    }

    @Test
    void shouldKeepTheOtherRulesInsideAnIgnoredDirectory() throws Exception {
        git("init", "-q", "--template=");
        write(".gitignore", ".env\nscratch/\nscratch/**");
        write("scratch/.env", "");
        write("scratch/main", "");

        assertThat(files(root.resolve("scratch"))).containsExactly("main");
    }

    @Test
    void shouldMakeInnerLinksRelativeAndWarnAboutWhatItSkips() throws IOException {
        write("app/stdout", "");
        var app = root.resolve("app").toRealPath();
        Files.createSymbolicLink(app.resolve("in"), app.resolve("lib/x"));
        Files.createSymbolicLink(app.resolve("out"), Path.of("../secret"));

        assertThat(DirectoryScan.of(app, List.of(), Map.of(), Instant.EPOCH, warnings::add))
                .map(LocalEntry::target)
                .containsExactly("lib/x");
        assertThat(warnings)
                .satisfiesExactly(
                        link -> assertThat(link).contains("'out'", "leads out"),
                        name -> assertThat(name).contains("'stdout'", "reserved"));
    }

    @Test
    void shouldNameWhatOnlyGitLeavesOut() throws IOException {
        write(".gitignore", "*.joblib\n__pycache__/\nvenv/\ndata/\n.env\n");
        write(".moorignore", ".env\n");
        for (var path : List.of("a/model.joblib", "__pycache__/a", "venv/pyvenv.cfg", "data/rows", ".env")) {
            write(path, "");
        }

        assertThat(files(root)).containsExactly(".gitignore", ".moorignore");
        assertThat(warnings).singleElement().asString().contains("git ignores: 'data', 'a/model.joblib'. ");
    }

    @Test
    void shouldSendSelectedPathsDespiteIgnoreRulesAndLinks() throws IOException {
        write("app/.gitignore", "build/\n*.whl\n");
        for (var path : List.of("app/build/w/a.whl", "app/build/other", "app/own/b.whl", "far/c.py", "lib/d.py", "x")) {
            write(path, "");
        }
        Files.createSymbolicLink(root.resolve("app/inner"), Path.of("own"));
        Files.createSymbolicLink(root.resolve("app/outer"), Path.of("../far"));
        var paths = List.of("lib", "app", "app/build/w/a.whl", "app/inner/b.whl", "app/outer");

        var entries = DirectoryScan.of(
                new Selection(root, paths, Map.of("lib/made", "text")), environment, Instant.EPOCH, warnings::add);

        assertThat(entries)
                .filteredOn(entry -> entry.header().type() == BundleEntry.Type.FILE)
                .extracting(entry -> entry.header().path())
                .containsExactly(
                        "app/.gitignore",
                        "app/build/w/a.whl",
                        "app/own/b.whl",
                        "app/outer/c.py",
                        "lib/d.py",
                        "lib/made");
        try (var content = entries.getLast().open(0)) {
            assertThat(content).asString(StandardCharsets.UTF_8).endsWith("text");
        }
        assertThat(warnings).isEmpty();
    }

    private void createProject(Path home) throws IOException, InterruptedException {
        environment.putAll(Map.of("HOME", home.toString(), "GIT_INDEX_FILE", "of-another-repository"));
        Files.writeString(home.resolve(".gitconfig"), "[core]\nexcludesFile = ~/excludes\n");
        Files.writeString(home.resolve("excludes"), ".env\n");
        write(".gitignore", "*.log\nbuild/\ndata/");
        for (var directory : List.of("app", "build", "data", "module")) {
            write(directory + "/.env", "");
        }
        for (var path : List.of(
                "app/a.log", "app/kept.log", "app/new", "build/main", "data/kept.log", "data/rows", "module/a.log")) {
            write(path, "");
        }
        git("init", "-q", "--template=");
        git("init", "-q", "--template=", "module");
        git("add", "-f", "app/kept.log", "data/kept.log");
    }

    private void fill(Random random, String directory, int depth, List<String> rules) throws IOException {
        if (directory.isEmpty() || random.nextInt(3) == 0) {
            var text = Stream.generate(() -> rule(random))
                    .limit(1 + random.nextInt(6))
                    .collect(Collectors.joining("\n"));
            write(directory + ".gitignore", text);
            rules.add(directory + ": " + text.lines().toList());
        }
        for (var name : NAMES) {
            if (depth > 1 && random.nextInt(4) == 0) {
                fill(random, directory + name + "/", depth - 1, rules);
            } else if (random.nextBoolean()) {
                write(directory + name, "");
            }
        }
    }

    private static String rule(Random random) {
        return Stream.generate(() -> GLOBS.get(random.nextInt(GLOBS.size())))
                .limit(1 + random.nextInt(2) * random.nextInt(3))
                .collect(Collectors.joining(
                        "/",
                        (random.nextInt(3) == 0 ? "!" : "") + (random.nextInt(4) == 0 ? "/" : ""),
                        random.nextInt(4) == 0 ? "/" : ""));
    }

    private List<String> files(Path directory, String... omitted) throws IOException {
        return DirectoryScan.of(directory, List.of(omitted), environment, Instant.EPOCH, warnings::add).stream()
                .map(LocalEntry::header)
                .filter(header -> header.type() != BundleEntry.Type.DIRECTORY)
                .map(BundleEntry::path)
                .toList();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(root.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        var git = builder.start();
        var output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
        return output;
    }
}

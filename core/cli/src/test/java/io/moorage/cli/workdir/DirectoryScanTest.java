package io.moorage.cli.workdir;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.bundle.BundleEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

    @TempDir
    private Path root;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldListTheSameFilesAsGit(long seed) throws Exception {
        git("init", "-q", "--template=");
        var rules = new ArrayList<String>();
        fill(new Random(seed), "", 3, rules);

        var expected = git("ls-files", "-z", "--others", "--exclude-standard").split("\0", -1);

        assertThat(files(root))
                .as("%s", rules)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(expected).filter(path -> !path.isEmpty()).toList());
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
    void shouldObeyTheRepositoryAboveUnlessItExcludesTheDirectoryItself() throws IOException {
        write(".git/info/exclude", "*.log");
        Files.writeString(root.resolve(".gitignore"), ".env\r\n/build\r\n", StandardCharsets.UTF_16);
        for (var path : List.of("app/.env", "app/a.log", "app/main", "build/main")) {
            write(path, "");
        }

        assertThat(files(root.resolve("app"))).containsExactly("main");
        assertThat(files(root.resolve("build"))).containsExactly("main");
    }

    @Test
    void shouldMakeInnerLinksRelativeAndWarnAboutWhatItSkips() throws IOException {
        write("app/stdout", "");
        var app = root.resolve("app").toRealPath();
        Files.createSymbolicLink(app.resolve("in"), app.resolve("lib/x"));
        Files.createSymbolicLink(app.resolve("out"), Path.of("../secret"));

        assertThat(DirectoryScan.of(app, List.of(), Instant.EPOCH, warnings::add))
                .map(LocalEntry::target)
                .containsExactly("lib/x");
        assertThat(warnings)
                .satisfiesExactly(
                        link -> assertThat(link).contains("'out'", "leads out"),
                        name -> assertThat(name).contains("'stdout'", "reserved"));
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
        return DirectoryScan.of(directory, List.of(omitted), Instant.EPOCH, warnings::add).stream()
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

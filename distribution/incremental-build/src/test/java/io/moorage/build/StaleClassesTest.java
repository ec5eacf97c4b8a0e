package io.moorage.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits a library of a project with two modules, and builds it with the real compiler. */
@Tag("slow")
class StaleClassesTest {
    private static final String BOX = "lib/src/main/java/a/Box.java";

    @TempDir
    private Path root;

    private long writes;

    @BeforeEach
    void buildProject() throws IOException {
        write("pom.xml", "<module>lib</module><module>app</module>");
        write("lib/pom.xml", "");
        write("app/pom.xml", "");
        write(BOX, """
                package a;
                import java.util.List;
                public class Box {
                    private static final int HALF = 1;
                    private static final int UNUSED = 5;
                    public static final int LIMIT = 2 * HALF;
                    public int size() { return 3; }
                    public void take(long value) {}
                    public static List<String> names() { return null; }
                    // end
                }""");
        write("lib/src/main/java/a/Crate.java", "package a; public class Crate extends Box {}");
        write("lib/src/main/java/a/Shop.java", "package a; public class Shop { public static Box box; }");
        write("lib/src/main/java/a/Pair.java", "package a; public record Pair(int left, long[] rest) {}");
        write("lib/src/main/java/a/Limits.java", """
                package a;
                import static a.Box.LIMIT;
                public interface Limits { int MORE = LIMIT + 1; }""");
        write("app/src/main/java/b/Inferred.java", "package b; class Inferred {{ a.Shop.box.take(1); }}");
        write("app/src/main/java/b/Inherited.java", "package b; class Inherited {{ new a.Crate().take(1); }}");
        write("app/src/main/java/b/Inlined.java", "package b; class Inlined { int more = a.Limits.MORE; }");
        write(
                "app/src/main/java/b/Paired.java",
                "package b; class Paired { Object left = new a.Pair(1, null).left(); }");
        write("app/src/main/java/b/Unrelated.java", "package b; class Unrelated { class Box {} }");
        assertThat(build()).hasSize(10);
    }

    @Test
    void shouldCompileNothingWithoutAnEdit() throws IOException {
        assertThat(build()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            return 3;         | return 4;
            // end            | /** A comment. */
            // end            | private void hidden(java.util.Map<?, ?> map) {}
            UNUSED = 5        | UNUSED = 6
            import java.util. | import java.io.File; import java.util.
            """)
    void shouldCompileOnlyTheEditedFileIfItsOutlineIsTheSame(String before, String after) throws IOException {
        edit(BOX, before, after);

        assertThat(build()).containsExactly("Box");
        assertSameAsCleanBuild();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            // end     | public void take(int value) {}
            long value | double value
            2 * HALF   | 3 * HALF
            HALF = 1   | HALF = 7
            import java.util.List; | import java.util.*;
            """)
    void shouldCompileTheUsersOfAChangedOutline(String before, String after) throws IOException {
        edit(BOX, before, after);

        assertThat(build())
                .containsExactlyInAnyOrder("Box", "Crate", "Shop", "Limits", "Inferred", "Inherited", "Inlined");
        assertSameAsCleanBuild();
    }

    @ParameterizedTest
    @CsvSource({"int left, long left", "long[] rest, long... rest"})
    void shouldCompileTheUsersOfARecordsComponents(String before, String after) throws IOException {
        edit("lib/src/main/java/a/Pair.java", before, after);

        assertThat(build()).containsExactlyInAnyOrder("Pair", "Paired");
        assertSameAsCleanBuild();
    }

    @Test
    void shouldLeaveNothingOfADeletedFile() throws IOException {
        write("lib/src/main/resources/old.txt", "");
        build();
        write("lib/target/classes/old.txt", "");

        Files.delete(root.resolve("lib/src/main/resources/old.txt"));
        Files.delete(root.resolve("lib/src/main/java/a/Pair.java"));
        StaleClasses.delete(root, "target");

        assertThat(classes().keySet())
                .noneMatch(name -> name.matches(".*(Pair|Paired)\\.class|.*old\\.txt"))
                .contains("app/target/classes/b/Unrelated.class");
    }

    @Test
    void shouldDeleteTheIndexOfExtensionsWhenOneIsRemoved() throws IOException {
        edit(BOX, "public class", "@Extension public class");
        StaleClasses.delete(root, "target");
        write("lib/target/classes/META-INF/extensions.idx", "a.Box");

        edit(BOX, "@Extension ", "");
        StaleClasses.delete(root, "target");

        assertThat(root.resolve("lib/target/classes/META-INF/extensions.idx")).doesNotExist();
    }

    @Test
    void shouldCompileAModuleWhosePomChanged() throws IOException {
        write("app/pom.xml", "<relativePath>../parent/pom.xml</relativePath>");
        assertThat(build()).hasSize(5);

        write("parent/pom.xml", "<dependency/>");
        assertThat(build()).hasSize(5);

        edit("pom.xml", "<module>lib", "<version/><module>lib");
        assertThat(build()).hasSize(10);
    }

    @Test
    void shouldNoticeAnEditThatAnotherBuildCompiledAndThatWasUndone() throws IOException {
        edit(BOX, "long value", "int value");
        deleteClasses();
        compileMissing();
        write("app/target/maven-status/list", "");
        edit(BOX, "int value", "long value");

        build();

        assertThat(root.resolve("app/target/maven-status")).doesNotExist();
        assertSameAsCleanBuild();
    }

    @Test
    void shouldCompileAgainAfterASyntaxErrorOrADamagedSnapshot() throws IOException {
        edit(BOX, "public int size()", "public int size(");
        StaleClasses.delete(root, "target");
        edit(BOX, "public int size(", "public long size()");
        write("app/target/classes.snapshot", "no zip");

        assertThat(build()).contains("Box", "Unrelated");
        assertSameAsCleanBuild();
    }

    @Test
    void shouldDeleteEverythingAfterTooManyEdits() throws IOException {
        for (int i = 0; i <= StaleClasses.OUTLINES_MAX; i++) {
            write("lib/src/test/java/a/T%d.java".formatted(i), "package a; class T%d {}".formatted(i));
        }

        StaleClasses.delete(root, "target");

        assertThat(classes()).isEmpty();
    }

    private void assertSameAsCleanBuild() throws IOException {
        var incremental = classes();
        deleteClasses();
        compileMissing();
        assertThat(incremental).isEqualTo(classes());
    }

    private List<String> build() throws IOException {
        StaleClasses.delete(root, "target");
        return compileMissing();
    }

    /** Compiles the files that have no class, and returns their names. */
    private List<String> compileMissing() throws IOException {
        var compiled = new ArrayList<String>();
        for (var module : List.of("lib", "app")) {
            var sources = root.resolve(module + "/src/main/java");
            var output = root.resolve(module + "/target/classes");
            var missing = files(sources).stream()
                    .map(file -> sources.relativize(file).toString().replace(".java", ""))
                    .filter(name -> !Files.exists(output.resolve(name + ".class")))
                    .toList();
            var arguments = new ArrayList<>(List.of("-proc:none", "-d", output.toString(), "-cp"));
            arguments.add(output + ":" + root.resolve("lib/target/classes"));
            for (var name : missing) {
                arguments.add(sources.resolve(name + ".java").toString());
                compiled.add(name.substring(2));
            }
            if (!missing.isEmpty()) {
                assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                        .isZero();
            }
        }
        return compiled;
    }

    private void deleteClasses() throws IOException {
        for (var name : classes().keySet()) {
            Files.delete(root.resolve(name));
        }
    }

    /** Returns the content of every file in the modules' directories of classes. */
    private Map<String, String> classes() throws IOException {
        var classes = new TreeMap<String, String>();
        for (var file : files(root)) {
            if (file.toString().contains("/target/classes/")) {
                classes.put(root.relativize(file).toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return classes;
    }

    private static List<Path> files(Path directory) throws IOException {
        try (var paths = Files.walk(directory)) {
            return paths.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private void edit(String name, String before, String after) throws IOException {
        var text = Files.readString(root.resolve(name));
        assertThat(text).contains(before);
        write(name, text.replace(before, after));
    }

    private void write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setLastModifiedTime(file, FileTime.fromMillis(++writes * 1000));
    }
}

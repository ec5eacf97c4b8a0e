package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher's {@code classpath} command. */
class ClasspathCommandTest {
    @TempDir
    private Path folder;

    @Test
    void shouldBuildOnlyTheClientWhenItChangedAndPrintOnlyItsPath() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("""
                echo noise; mkdir -p frameworks/mesos-driver/target
                echo classes >frameworks/mesos-driver/target/moorage-mesos-driver.jar""");
        moor.jdk("98.0.1");

        // when
        var first = moor.run(Map.of(), "classpath", "mesos");
        moor.write("core/cli/src/main/java/Other.java", "");
        moor.run(Map.of(), "classpath", "mesos");
        moor.write("frameworks/mesos-driver/src/main/java/Other.java", "");
        moor.run(Map.of(), "classpath", "mesos");

        // then
        assertThat(Path.of(first.output().strip())).isAbsolute().hasContent("classes");
        assertThat(moor.callsOfMaven()).hasSize(2).allMatch(call -> call.contains("-pl frameworks/mesos-driver -am"));
    }

    @Test
    void shouldPrintNoPathForAFailedBuildOrAnUnknownName() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("echo broken; exit 1");
        moor.jdk("98.0.1");

        // when
        var failed = moor.run(Map.of(), "classpath", "mesos");
        var unknown = moor.run(Map.of(), "classpath", "flink");

        // then
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(unknown.exitCode()).isEqualTo(2);
        assertThat(unknown.errors()).contains("Usage: moor classpath");
        assertThat(failed.output() + unknown.output()).isEmpty();
    }
}

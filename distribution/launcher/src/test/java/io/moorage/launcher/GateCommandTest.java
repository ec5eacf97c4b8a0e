package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When {@code ./moor test --gate} passes. */
class GateCommandTest {
    /** Each part injects one fault. The variable REST replaces the second part. */
    private static final String MAVEN = """
            case $* in
              *system-tests.txt*) echo LEADER_KILLED >>"$MOOR_FAULT_LOG" ;;
              *gate-tests.txt*) eval "${REST:-echo DISK_FULL}" >>"$MOOR_FAULT_LOG" ;;
            esac""";

    @TempDir
    private Path folder;

    private MoorFolder moor;

    @BeforeEach
    void createCheckout() throws Exception {
        moor = MoorFolder.checkout(folder)
                .maven(MAVEN)
                .write(".gitignore", ".build\n")
                .write("core/cli/src/test/java/ServerTest.java", "@Tag(\"system\")\nclass ServerTest {}\n")
                .write("core/engine/src/test/java/DiskTest.java", "@Tag(\"gate\")\nclass DiskTest {}\n")
                .write(
                        "core/testing/src/fixtures/java/io/moorage/testing/Fault.java",
                        "enum Fault {\n    LEADER_KILLED,\n    DISK_FULL;\n}\n");
        moor.jdk("98.0.1");
        moor.commitAll();
    }

    @Test
    void shouldRunOnlyThePartsThatHaveNotPassedForTheseFiles() throws Exception {
        // given
        moor.run(Map.of(), "test", "--gate", "--ci");

        // when
        var run = moor.run(Map.of(), "test", "--gate");

        // then
        assertThat(run.errors()).contains("the gate passed in", "all 2 declared faults");
        assertThat(run.exitCode()).isZero();
        assertThat(moor.callsOfMaven()).hasSize(2);
        moor.write("README.md", "changed\n").run(Map.of(), "test", "--gate", "--ci");
        assertThat(moor.callsOfMaven()).hasSize(3);
    }

    @Test
    void shouldFailIfADeclaredFaultWasNotInjected() throws Exception {
        // when
        var run = moor.run(Map.of("REST", "true"), "test", "--gate");

        // then
        assertThat(run.errors()).contains("no test injected", "\nDISK_FULL\n").doesNotContain("LEADER_KILLED");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void shouldFailIfATestFailedOrLackedATool() throws Exception {
        // when
        var failed = moor.run(Map.of("REST", "echo DISK_FULL; exit 1"), "test", "--gate");
        moor.write("core/engine/src/test/java/DockerTest.java", "@Tag(\"gate\")\n@Tag(\"docker\")\n");
        var withoutDocker = moor.run(Map.of(), "test", "--gate", "--no-setup");

        // then
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(withoutDocker.errors()).contains("tagged \"docker\"", "the gate failed");
        assertThat(withoutDocker.exitCode()).isEqualTo(1);
    }
}

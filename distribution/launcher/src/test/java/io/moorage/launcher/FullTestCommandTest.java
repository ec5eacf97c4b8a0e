package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code ./moor test --full} resumes, and when its table is green. */
@Tag("slow")
class FullTestCommandTest {
    /** Prints Surefire's lines for the selected classes. The variable named after a class replaces its run. */
    private static final String MAVEN = """
            result() { echo "[INFO] Tests run: $1, Failures: $2, Errors: 0, Skipped: $3, Time elapsed: 1 s -- in $class"; }
            classes='a.MarkdownLinksTest a.QuickTest'
            for option; do
              case $option in
                -Dtest=io.moorage.architecture*) exit "${CHECK_EXIT:-0}" ;;
                -Dtest=*) classes=$(echo "${option#*=}" | tr , ' ') ;;
                -Dsurefire.excludesFile=*) finished=${option#*=} ;;
              esac
            done
            for class in $classes; do
              if grep -qx "a/${class#a.}.java" "${finished:-/dev/null}"; then continue; fi
              echo "[INFO] Running $class"
              eval "$(printenv "${class#a.}" || echo result 2 0 0)"
            done""";

    @TempDir
    private Path folder;

    private MoorFolder moor;

    @BeforeEach
    void createRepository() throws Exception {
        moor = MoorFolder.checkout(folder).maven(MAVEN).tool("uname", "echo x86_64");
        moor.jdk("98.0.1");
        for (var tool : List.of("mmdebstrap", "mke2fs", "pgrep", "socat", "node", "npm")) {
            moor.tool(tool, "");
        }
        var script = "distribution/launcher/scripts/test.sh";
        moor.write(
                script,
                Files.readString(moor.root().resolve(script))
                        .replaceFirst("(?m)^SUITES=.*", "SUITES='faults soak vm'"));
        moor.write(".gitignore", ".build\n").write("README.md", "text\n");
        addClass("core/cli", "FirstTest", "faults", "soak");
        addClass("core/cli", "SecondTest", "faults");
        addClass("core/engine", "SoakTest", "soak");
        addClass("agent/engine", "GuestTest", "vm");
        moor.commitAll();
    }

    @Test
    void shouldRunEachClassOnceAndAgainOnlyIfItsInputChanged() throws Exception {
        var first = run(Map.of());

        assertThat(first.exitCode()).as(first.errors()).isZero();
        assertThat(first.output()).containsPattern("Commit [0-9a-f]{9} \\(code");
        assertThat(table(first))
                .containsExactly(
                        "default 4 4 0 0 passed",
                        "faults 4 4 0 0 passed",
                        "soak 2 2 0 0 passed",
                        "vm 2 2 0 0 passed",
                        "total 12 12 0 0 passed");
        assertThat(moor.callsOfMaven())
                .satisfiesExactly(
                        call -> assertThat(call).contains(" package", "timeout.default", "skipAnalysis"),
                        call -> assertThat(call).contains("target/check").doesNotContain("skipAnalysis"),
                        call -> assertThat(call).contains("-Dtest=a.FirstTest,a.SecondTest ", "-pl core/cli "),
                        call -> assertThat(call)
                                .contains("-DforkCount=1", "-Dtest=a.SoakTest ")
                                .doesNotContain("timeout.default"),
                        call -> assertThat(call).contains("-DforkCount=2", "-Dtest=a.GuestTest "));

        moor.write("README.md", "changed\n");
        var afterDocument = run(Map.of());

        assertThat(started(afterDocument)).containsExactly("a.MarkdownLinksTest");
        assertThat(table(afterDocument)).isEqualTo(table(first));
        assertThat(table(run(Map.of("MOORAGE_SOAK_MINUTES", "1"), "--status"))).endsWith("total 0 0 0 0 NOT RUN");

        moor.write("core/cli/src/main/java/Untracked.java", "");
        var afterCode = run(Map.of(), "--status");

        assertThat(afterCode.exitCode()).isEqualTo(1);
        assertThat(afterCode.output()).contains("with uncommitted changes");
        assertThat(table(afterCode)).endsWith("total 0 0 0 0 NOT RUN");
    }

    @Test
    void shouldResumeAfterTheLastFinishedClassAndKeepItsFailure() throws Exception {
        assertThat(run(Map.of("MarkdownLinksTest", "result 2 1 0", "QuickTest", "exit 130"))
                        .exitCode())
                .isEqualTo(130);

        var resumed = run(Map.of(), "default");

        assertThat(started(resumed)).containsExactly("a.QuickTest");
        assertThat(resumed.exitCode()).isEqualTo(1);
        assertThat(table(resumed)).startsWith("default 4 3 1 0 FAILED", "faults 0 0 0 0 NOT RUN");
        assertThat(resumed.output()).contains("Restarted after an interruption: a.QuickTest");
    }

    @Test
    void shouldKeepSkipsAndCrashesAsFailuresUntilAskedToRerunThem() throws Exception {
        run(Map.of("FirstTest", "result 2 0 1", "SecondTest", "exit 1"), "faults");

        var repeated = run(Map.of(), "faults");
        var rerun = run(Map.of(), "faults", "--rerun-failed");

        assertThat(started(repeated)).isEmpty();
        assertThat(repeated.exitCode()).isEqualTo(1);
        assertThat(table(repeated)).contains("faults 3 1 1 1 FAILED");
        assertThat(rerun.exitCode()).isZero();
        assertThat(table(rerun))
                .contains("faults 4 4 0 0 passed, 2 rerun", "total 4 4 0 0 INCOMPLETE, 3 to run, 2 rerun");
        assertThat(rerun.output()).contains("Rerun after a failure: a.SecondTest (faults)");
    }

    @Test
    void shouldNotPassIfMavenFailsAfterTheLastClass() throws Exception {
        var run = run(Map.of("SoakTest", "result 2 0 0; exit 1"), "soak");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(table(run)).contains("soak 1 0 1 0 FAILED");
    }

    @Test
    void shouldRecordNothingOnceTheCodeHasChanged() throws Exception {
        var run = run(Map.of("SoakTest", "touch edit; result 2 0 0"), "soak");
        moor.delete("edit");

        assertThat(run.errors()).contains("The code changed during the run");
        assertThat(table(run(Map.of(), "--status"))).contains("soak 0 0 0 0 NOT RUN");
    }

    @Test
    void shouldNotPassAfterAChangeThatWasUndoneDuringTheRun() throws Exception {
        // The output exceeds the pipes' buffers, so the result is read before the change is undone.
        var run = run(
                Map.of(
                        "MarkdownLinksTest",
                        "touch edit; result 2 0 0; head -c 1000000 /dev/zero | tr -c x x; echo; rm edit",
                        "QuickTest",
                        "result 2 1 0"),
                "default");

        assertThat(run.errors()).contains("The code changed during the run");
        assertThat(table(run(Map.of(), "--status"))).startsWith("default 0 0 0 0 NOT RUN");
    }

    @Test
    void shouldNotPassIfTheChecksFail() throws Exception {
        var run = run(Map.of("CHECK_EXIT", "1"), "default");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(table(run)).startsWith("default 4 4 0 0 FAILED");
    }

    @Test
    void shouldNotPassWithoutAnyResult() throws Exception {
        moor.maven("true");

        var run = run(Map.of(), "default");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains("Maven reported no test results");
    }

    @Test
    void shouldNotRunASuiteThatLacksATool() throws Exception {
        addClass("core/engine", "SoakTest", "soak", "docker");

        var run = run(Map.of(), "soak", "vm");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains("these suites did not run", "a Docker engine");
        assertThat(table(run)).contains("soak 0 0 0 0 NOT RUN", "vm 2 2 0 0 passed");
    }

    private void addClass(String module, String name, String... tags) throws Exception {
        moor.write(
                "%s/src/test/java/a/%s.java".formatted(module, name),
                "@Tag(\"%s\")\n".repeat(tags.length).formatted((Object[]) tags));
    }

    private MoorFolder.Run run(Map<String, String> environment, String... arguments) throws Exception {
        return moor.run(
                environment,
                ("test --full " + String.join(" ", arguments)).strip().split(" ", -1));
    }

    /** The rows without their times. */
    private static List<String> table(MoorFolder.Run run) {
        var time = " \\d+:\\d\\d:\\d\\d ";
        return run.output()
                .lines()
                .filter(line -> line.matches(".*" + time + ".*"))
                .map(line -> line.replaceFirst(time, " ").replaceAll(" +", " "))
                .toList();
    }

    private static List<String> started(MoorFolder.Run run) {
        return run.output()
                .lines()
                .filter(line -> line.startsWith("[INFO] Running "))
                .map(line -> line.substring("[INFO] Running ".length()))
                .toList();
    }
}

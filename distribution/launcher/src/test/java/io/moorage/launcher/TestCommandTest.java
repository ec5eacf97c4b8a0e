package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code ./moor test} selects tests and reports the result. */
class TestCommandTest {
    private static final Map<String, String> NOTHING = Map.of();
    private static final Map<String, String> CI = Map.of("CI", "true");

    @TempDir
    private Path folder;

    @Test
    void shouldLeaveOutTestsWhoseNeedIsNotMetAndSayWhy() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("98.0.1");
        moor.write("core/cli/src/test/java/DockerTest.java", "@Tag(\"docker\") class DockerTest {}\n");

        // when
        var run = moor.run(NOTHING, "test", "--gate", "--ci", "--no-setup", "--seeds", "12");

        // then
        assertThat(moor.callsOfMaven())
                .singleElement()
                .asString()
                .contains("-Dmoorage.simulation.seeds=12 ", "-Dmoorage.test.excludedGroups=full,docker ");
        assertThat(run.errors()).contains("1 test file(s) tagged \"docker\"", "--no-setup was given");
        assertThat(run.exitCode()).isZero();
        var underCi = moor.run(CI, "test", "--gate", "--ci", "--no-setup");
        assertThat(underCi.exitCode()).isEqualTo(1);
        assertThat(underCi.errors()).contains("no test may be skipped", "tagged \"docker\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test cli --full                 | 1
            test cli FirstTest,SoakTest     | 1
            test cli Soak*                  | 1
            test cli FirstTest,SecondTest   | 2
            test cli                        | 2
            """)
    void shouldRunNoOtherClassBesideASoak(String command, int forks) throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("98.0.1");
        moor.write("core/cli/src/test/java/FirstTest.java", "class FirstTest {}\n");
        moor.write("core/cli/src/test/java/SecondTest.java", "class SecondTest {}\n");
        moor.write("core/cli/src/test/java/SoakTest.java", "@Tag(\"full\") @Tag(\"soak\") class SoakTest {}\n");

        // when
        moor.run(NOTHING, command.split(" ", -1));

        // then
        assertThat(moor.callsOfMaven()).singleElement().asString().contains("-DforkCount=" + forks + " ");
    }

    @Test
    void shouldSayWhichTestsSkippedThemselvesAndWhy() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("""
                        mkdir -p core/cli/target/surefire-reports
                        cat >core/cli/target/surefire-reports/TEST-a.xml <<'XML'
                        <testsuite>
                          <testcase name="shouldSail" classname="io.moorage.A" time="0">
                            <skipped message="no &quot;wind&quot;"/>
                          </testcase>
                          <testcase name="shouldRow" classname="io.moorage.A" time="0">
                            <skipped type="x"><![CDATA[org.opentest4j.TestAbortedException: no oars
                          \tat x]]></skipped>
                          </testcase>
                        </testsuite>
                        XML""");
        moor.jdk("98.0.1");

        // when
        var run = moor.run(NOTHING, "test");

        // then
        assertThat(run.errors()).contains("io.moorage.A.shouldSail: no \"wind\"", "io.moorage.A.shouldRow: no oars");
        assertThat(run.exitCode()).isZero();
        assertThat(moor.run(CI, "test").exitCode()).isEqualTo(1);
    }

    @Test
    void shouldFailWhenTheSuiteFails() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("exit 1");
        moor.jdk("98.0.1");

        // when
        var run = moor.run(NOTHING, "test");

        // then
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains("the test run failed");
    }

    @Test
    void shouldRefuseSeedsThatAreNoNumberAndSourcesInAnArchive() throws IOException, InterruptedException {
        // given
        var checkout = MoorFolder.checkout(folder.resolve("checkout"));
        var archive = MoorFolder.archive(folder.resolve("archive"));

        // when
        var seeds = checkout.run(NOTHING, "test", "--seeds", "many");
        var sources = archive.run(NOTHING, "test");

        // then
        assertThat(seeds.exitCode()).isEqualTo(1);
        assertThat(seeds.errors()).contains("'--seeds many' is not a number of seeds");
        assertThat(sources.exitCode()).isEqualTo(1);
        assertThat(sources.errors()).contains("works in a source checkout only");
        assertThat(checkout.callsOfMaven()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "test, junit.jupiter.execution.timeout.default=2m, autodetection.enabled=true",
        "test cli, 'excludedGroups=full ', -pl core/cli -am",
        "test core/cli/ MoorTest#one, -Dtest=MoorTest#one, moduleWithFile=src/test/java/MoorTest.java"
    })
    void shouldSelectATier(String command, String filter, String scope) throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("98.0.1");

        // when
        moor.run(NOTHING, command.split(" ", -1));

        // then
        assertThat(moor.callsOfMaven()).singleElement().asString().contains(filter, scope);
    }

    @ParameterizedTest
    @CsvSource({
        "test clj, Unknown module 'clj'",
        "test engine, core/engine agent/engine",
        "test cli NoTest, no test class named NoTest",
        "test --full nothing, Unknown suite 'nothing'",
        "test --status, without --full",
        "test --full, is not a git repository",
        "test --gate --ci, No test class belongs to",
        "test --gate cli MoorTest, Cannot use --gate",
        "test --ci, Cannot use --ci without --gate",
        "test --fast, Unknown option '--fast'"
    })
    void shouldRejectAnInvalidSelection(String command, String error) throws Exception {
        // given
        var moor = MoorFolder.checkout(folder);
        moor.jdk("98.0.1");

        // when
        var run = moor.run(NOTHING, command.split(" ", -1));

        // then
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains(error);
        assertThat(moor.callsOfMaven()).isEmpty();
    }

    @Test
    void shouldDivideTheClassesBetweenTheTiers() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder)
                .write("core/cli/src/test/java/a/MixedTest.java", "class MixedTest {\n    @Tag(\"system\")\n")
                .write("core/engine/src/test/java/a/ServerTest.java", "@Tag(\"system\")\nclass ServerTest {}\n")
                .write("core/engine/src/test/java/a/FaultTest.java", "@Tag(\"gate\")\n@Tag(\"system\")\n")
                .write("agent/engine/src/test/java/a/LongTest.java", "@Tag(\"full\")\n@Tag(\"system\")\n");
        moor.jdk("98.0.1");

        // when
        var quick = moor.run(CI, "test");
        var system = moor.run(CI, "test", "--gate", "--ci");

        // then
        assertThat(moor.root().resolve(".build/quick-tests.txt")).hasContent("MoorTest.java\na/MixedTest.java");
        assertThat(moor.root().resolve(".build/system-tests.txt")).hasContent("a/MixedTest.java\na/ServerTest.java");
        assertThat(moor.callsOfMaven())
                .satisfiesExactly(
                        call -> assertThat(call)
                                .contains("excludedGroups=full,system,slow,docker,", "-pl core/cli -am"),
                        call -> assertThat(call)
                                .contains("-Dgroups=system,slow,docker,", "excludedGroups=full ")
                                .contains("-pl core/cli,core/engine -am"));
        assertThat(quick.errors()).contains("left out", "./moor test --gate", "./moor check");
        assertThat(List.of(quick.exitCode(), system.exitCode())).containsOnly(0);
    }

    @Test
    void shouldAddUpTheModulesResults() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("""
                echo '[INFO] Tests run: 5, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 1 s -- in a.OneTest'
                echo '[INFO] Tests run: 5, Failures: 0, Errors: 0, Skipped: 0'
                echo '[ERROR] Tests run: 10, Failures: 1, Errors: 2, Skipped: 4'""");
        moor.jdk("98.0.1");

        // when
        var run = moor.run(NOTHING, "test");

        // then
        assertThat(run.output()).endsWith("\n8 passed, 3 failed, 4 skipped\n");
    }

    @Test
    void shouldPrintTheTenSlowestClasses() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).maven("""
                mkdir -p core/cli/target/surefire-reports && cd core/cli/target/surefire-reports
                for i in $(seq 12); do
                  printf '<testsuite version="3" name="Class%s" time="%s.5">\\n' $i $i >TEST-$i.xml
                done""");
        moor.jdk("98.0.1");

        // when
        var run = moor.run(NOTHING, "test");

        // then
        assertThat(run.errors()
                        .lines()
                        .filter(line -> line.contains(" s  Class"))
                        .map(String::strip))
                .hasSize(10)
                .startsWith("12.5 s  Class12")
                .endsWith("3.5 s  Class3");
    }
}

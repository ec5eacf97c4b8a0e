package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Python environments from each kind of project, and installations that fail or are interrupted. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("uv")
class PythonProjectsTest {
    private static final String INDEX = "index = {'UV_DEFAULT_INDEX': f\"http://{os.environ['INDEX']}/simple\"}\n";

    private static PythonCluster python;

    @BeforeAll
    static void start() throws IOException {
        python = new PythonCluster();
    }

    @AfterAll
    static void stop() throws IOException {
        python.close();
    }

    @Test
    void shouldInstallAProjectsExtrasAndLockedVersionsButNotItsDevelopmentGroup() throws IOException {
        python.wheels.publish("base", "1");
        python.wheels.publish("option", "1");
        python.wheels.publish("linter", "1");
        var shell = python.shell("locked").with("UV", PythonCluster.UV);
        shell.output("""
                cat >pyproject.toml <<END
                [project]
                name = "app"
                version = "1"
                requires-python = ">=3.8"
                dependencies = ["base"]
                optional-dependencies = {more = ["option"]}
                [dependency-groups]
                dev = ["linter"]
                [[tool.uv.index]]
                url = "http://$INDEX/simple"
                default = true
                END
                $UV lock --no-cache; echo 3.99 >.python-version
                """);
        python.wheels.publish("base", "2");

        assertThat(shell.output(
                        "moor batch run --python uv.lock --python-extra more -- sh -c 'base; option; linter || :'"))
                .contains("base 1", "option 1", "linter: not found");
        assertThat(shell.run("sed -i s/.base./'\"base>1\"'/ pyproject.toml; moor batch run --python uv.lock -- base")
                        .output())
                .contains("needs to be updated")
                .doesNotContain("--locked");
        assertThat(shell.output("moor batch run --python pyproject.toml -- base"))
                .contains("base 2");
    }

    @Test
    void shouldRebuildAChangedLocalPackageWithTheSameVersionsAndRollBack() throws IOException {
        python.wheels.publish("dependency", "1");
        var shell = python.shell("local");
        TestWheels.project(shell.home().resolve("lib"), "mine", "dependency");
        Files.copy(
                python.wheels.publish("vendored", "7"),
                Files.createDirectory(shell.home().resolve("my wheels")).resolve("vendored-7-py3-none-any.whl"));
        Files.delete(python.wheels.directory().resolve("simple/vendored/vendored-7-py3-none-any.whl"));
        var show = "moor exec local -- python -c 'import mine, dependency as d; print(mine.TEXT, d.VERSION)'";
        shell.output("""
                ln -s 'my wheels' links
                printf -- '-i http://%s/simple\\n-e ./lib\\n--find-links links\\nvendored\\n' $INDEX >requirements.txt
                echo '{moorage: 1, kind: service, id: local, python: requirements.txt, command: vendored && sleep 3600}' >local.yaml
                moor run local.yaml
                """);
        python.wheels.publish("dependency", "2");

        assertThat(shell.output("echo \"TEXT = 'second'\" >lib/mine.py; moor run local.yaml; " + show))
                .contains("second 1");
        assertThat(shell.output("moor rollback local; " + show)).contains("first 1");
    }

    @Test
    void shouldUseAPrivateIndexWithoutStoringItsPassword() throws IOException {
        python.wheels.publish("closed", "1");
        var shell = python.shell("private");

        var output = shell.output("""
                printf %%s %s | moor secret set index-password
                mkdir url named netrc
                printf -- '-i http://ann:${PASSWORD}@%%s/private/simple\\nclosed\\n' $INDEX >url/requirements.txt
                printf -- '-i http://%%s/private/simple\\nclosed\\n' $INDEX >netrc/requirements.txt
                cat >named/pyproject.toml <<END
                project = {name = "app", version = "1", dependencies = ["closed"]}
                tool.uv.sources.closed.index = "own"
                tool.uv.index = [{name = "own", url = "http://$INDEX/private/simple", explicit = true}]
                END
                cat >steps.yaml <<'END'
                moorage: 1
                kind: workflow
                id: private
                command: closed
                steps:
                  url:
                    python: url/requirements.txt
                    env: {PASSWORD: {secret: index-password}}
                  named:
                    python: named/pyproject.toml
                    env: {UV_INDEX_OWN_USERNAME: ann, UV_INDEX_OWN_PASSWORD: {secret: index-password}}
                  netrc:
                    python: netrc/requirements.txt
                    files: {.netrc: "default login ann password {{secret index-password}}"}
                END
                sed -i '/^command/d; s/^    python.*/&\\n    command: closed/' steps.yaml
                moor run steps.yaml
                """.formatted(PythonIndex.PASSWORD));

        assertThat(output).contains("succeeded").doesNotContain(PythonIndex.PASSWORD);
        assertThat(shell.run("grep -rlD skip %s %s --exclude-dir=registry"
                        .formatted(PythonIndex.PASSWORD, python.cluster.data())))
                .isEqualTo(new TestHost.Result(1, ""));
    }

    @Test
    void shouldInstallOnceForTasksThatStartTogetherAndAgainForAnotherRoleOrUser() throws IOException {
        var wheel = python.wheels.publish("shared", "1");
        var shell = python.shell("shared");
        var first = PythonCluster.python(shell, INDEX + """
                pathlib.Path("r.txt").write_text("shared")
                print(run("echo $VIRTUAL_ENV", id="first", python="r.txt", env=index))
                """);
        int before = python.index.downloads(wheel);

        var second = PythonCluster.python(shell, """
                locked = client._transport.json("GET", "/moorage/v1/batch/first")["definition"]["python"]
                print(run("shared >&2; echo $VIRTUAL_ENV", python=locked, user="nobody", array=8, cpus=0.1))
                try:
                    run("shared", python=locked, role="other")
                except moorage.JobFailedError as error:
                    print(error)
                """);

        assertThat(first.output()).contains("work/python/");
        assertThat(second.output()).contains("work/python/", "failed to fetch").doesNotContain(first.output());
        assertThat(python.index.downloads(wheel)).isEqualTo(before + 1);
    }

    @Test
    void shouldReportAFailedBuildOnceWithItsPackageAndLastLines() throws IOException {
        var shell = python.shell("broken");
        var attempts = writable("attempts");
        TestWheels.project(shell.home(), "broken");
        Files.writeString(
                shell.home().resolve("build.sh"),
                "id -un >>%s/users; seq 100; printf 'no \\033[31mcompiler\\n' >&2; exit 3".formatted(attempts));

        var result = PythonCluster.python(shell, "run('true', python='pyproject.toml', user='nobody')");

        assertThat(result.output())
                .contains("Cannot install the Python requirements in 'pyproject.toml'", "Failed to build `broken")
                .doesNotContain("\u001b");
        assertThat(attempts.resolve("users")).hasContent("nobody");
    }

    @Test
    void shouldStopAnInstallationThatExceedsTheTasksMemory() throws IOException {
        var shell = python.shell("greedy");
        TestWheels.project(shell.home(), "greedy");
        Files.writeString(shell.home().resolve("build.sh"), "python -c 'b\"x\" * 400_000_000'");

        var result = shell.run("moor batch run --mem 128 --python pyproject.toml -- true");

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains("within the task's limits", "memory");
    }

    @Test
    void shouldNameAPythonThatTheAgentLacks() throws IOException {
        var result = python.shell("version").run("moor batch run --python-version 3.99 -- true");

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.output()).contains("No interpreter found for Python 3.99", "'python.version'");
    }

    @Test
    void shouldFinishAnInstallationWhoseTaskWasKilledOrWhoseAgentRestarted() throws IOException {
        var shell = python.shell("slow");
        var marks = writable("marks");
        TestWheels.project(shell.home(), "slow");
        // The trial runs as root, and does not wait.
        Files.writeString(shell.home().resolve("build.sh"), """
                [ "$(id -u)" != 0 ] || exit 0
                echo $$ >%1$s/$MOORAGE_JOB.$MOORAGE_TRY
                until [ -e %1$s/go ]; do sleep 0.1; done
                """.formatted(marks));
        var submit = """
                locked = client._transport.json("GET", "/moorage/v1/batch/trial")["definition"]["python"]
                client.submit("python -c 'import slow'", id="%s", python=locked, user="nobody")
                """;
        PythonCluster.python(shell, "run('true', id='trial', python='pyproject.toml')\n" + submit.formatted("killed"));
        var killed = awaitBuild(marks.resolve("killed.1"));
        PythonCluster.python(shell, submit.formatted("waiting") + "client.job('killed').cancel()");

        var interrupted = awaitBuild(marks.resolve("waiting.1"));
        Await.until("the killed task's build has stopped", () -> !killed.isAlive());
        python.cluster.kill();
        python.cluster.startAgain();
        Await.until("the build of the previous run has stopped", () -> !interrupted.isAlive());
        Files.createFile(marks.resolve("go"));

        assertThat(PythonCluster.python(shell, "print(client.job('waiting').wait().state)")
                        .output())
                .contains("succeeded");
        Await.until(
                "nothing unfinished is left",
                () -> python.environments().stream().noneMatch(name -> name.startsWith("tmp-")));
    }

    @Test
    void shouldGiveEachContainerOfAServiceItsOwnEnvironment() throws IOException {
        python.wheels.publish("part", "1");
        python.wheels.publish("part", "2");
        var shell = python.shell("pod");

        shell.output("""
                for n in 1 2; do printf -- '-i http://%s/simple\\npart==%s\\n' $INDEX $n >$n.txt; done
                cat >pod.yaml <<'END'
                moorage: 1
                kind: service
                id: pod
                python: 1.txt
                containers:
                  one: {command: sleep 3600, health: {command: part | grep 1}}
                  two: {command: sleep 3600, health: {command: part | grep 2}, python: 2.txt}
                END
                moor run pod.yaml
                """);

        assertThat(shell.output("moor run pod.yaml")).contains("unchanged", "ready");
    }

    private static Path writable(String name) throws IOException {
        var directory = Files.createDirectory(python.cluster.home().resolve(name));
        return Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    private static ProcessHandle awaitBuild(Path mark) {
        var pid = Await.until(
                mark + " is written",
                () -> Files.exists(mark) ? Files.readString(mark) : "",
                text -> text.endsWith("\n"));
        return ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
    }
}

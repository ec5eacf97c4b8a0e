package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a project's own files demand reaches the installation on the agent. */
@Tag("gate")
@Tag("root")
@Tag("uv")
class PythonProjectFilesTest {
    private static final String INDEX = "echo \"-i http://$INDEX/simple\" >r.txt\n";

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
    void shouldInstallOnlyFilesWithTheRequiredHashes() throws IOException {
        var trusted = python.wheels.publish("hashed", "1", "unhashed");
        python.wheels.publish("unhashed", "1");
        // An installer prefers this file, which someone has added to the release.
        var added = trusted.resolveSibling("hashed-1-9-py3-none-any.whl");
        Files.move(new TestWheels(python.cluster.home().resolve("other")).publish("hashed", "1", "unhashed>0"), added);
        var shell = python.shell("hashes");
        shell.output(INDEX + """
                printf 'Hashed==1 \\\\\\n  --hash=sha256:%%.64s\\n' "$(sha256sum %s)" >pins.txt
                echo '-r pins.txt' >>r.txt
                """.formatted(trusted));

        assertThat(PythonCluster.python(
                                shell,
                                "print(run('hashed; cat $VIRTUAL_ENV/lib/*/*/hashed-*/METADATA', python='r.txt'))")
                        .output())
                .contains("hashed 1", "no hashes for: unhashed", "Requires-Dist: unhashed")
                .doesNotContain("unhashed>0");

        shell.output("echo --require-hashes >>r.txt");
        assertThat(PythonCluster.python(shell, "run('true', python='r.txt')").output())
                .contains("Cannot resolve", "no hashes for: unhashed");

        var refused = shell.run(
                "sed -i 's/sha256:......../sha256:00000000/' pins.txt; moor batch run --python r.txt -- true");
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("No file of 'hashed' has a SHA-256 hash");
    }

    @Test
    void shouldObeyPreIgnoreOtherSystemsAndNameAnotherPython() throws IOException {
        python.wheels.publish("early", "1");
        python.wheels.publish("early", "2rc1", "absent; sys_platform == 'win32'");

        var output = python.shell("options").output(INDEX + """
                printf -- '--pre\\nearly\\n' >>r.txt; echo 3.4 >.python-version
                moor batch run --python r.txt -- early
                """);

        assertThat(output)
                .contains("early 2rc1", "'.python-version' asks for Python 3.4")
                .doesNotContain("Ignoring");
    }

    @Test
    void shouldIgnoreOtherSystemsForAScriptAndBesideSettingsAndResolveOnlyOnce() throws IOException {
        python.wheels.publish("portable", "1", "absent; sys_platform == 'win32'");
        var shell = python.shell("portable");
        shell.output("""
                printf '[[index]]\\nurl = "http://%s/simple"\\ndefault = true\\n' $INDEX >uv.toml; echo portable >r.txt
                printf '# /// script\\n# dependencies = ["portable"]\\n# ///\\n' >main.py
                """);

        assertThat(shell.output("moor batch run --python main.py -- portable")).contains("portable 1");
        assertThat(shell.output("moor batch run --python r.txt -- portable")).contains("Resolving", "portable 1");
        assertThat(shell.output("moor batch run --python r.txt -- portable"))
                .contains("portable 1")
                .doesNotContain("Resolving");
    }

    @Test
    void shouldNameTheVariableThatSearchesAllIndexes() throws IOException {
        var extra = new TestWheels(python.cluster.home().resolve("extra"));
        var old = extra.publish("both", "1");
        Files.writeString(old.resolveSibling("index.html"), "<a href='%1$s'>%1$s</a>".formatted(old.getFileName()));
        python.wheels.publish("both", "2");
        var shell = python.shell("indexes");
        shell.output(INDEX
                + "printf -- '--extra-index-url file://%s/simple\\nboth==2\\n' >>r.txt".formatted(extra.directory()));

        var output = PythonCluster.python(shell, """
                print(run('both', python='r.txt', env={'UV_INDEX_STRATEGY': 'unsafe-best-match'}))
                run('both', python='r.txt')
                """).output();

        assertThat(output).contains("both 2", "env: {UV_INDEX_STRATEGY: unsafe-best-match}");
    }

    @Test
    void shouldSendIgnoredWheelsSiblingProjectsAndTheGitVersionFromBothClients() throws IOException {
        var shell = python.shell("paths");
        var library = shell.home().resolve("repo/lib");
        TestWheels.project(library, "sibling");
        Files.writeString(library.resolve("build.sh"), "echo \"TEXT = '$(tail -1 .git_archival.txt)'\" >sibling.py");
        var wheels = Files.createDirectories(shell.home().resolve("repo/app/wheels"));
        for (var name : new String[] {"vendored", "buildtool"}) {
            var wheel = python.wheels.publish(name, "7");
            Files.move(wheel, wheels.resolve(wheel.getFileName()));
        }

        var output = shell.output("""
                cd repo; printf 'wheels/\\n*.whl\\n*.joblib\\n' >.gitignore; touch app/model.joblib
                sed -i 's/^requires = .*/requires = ["buildtool"] # as setuptools-scm/' lib/pyproject.toml
                printf -- '--no-index\\n-f wheels\\nvendored\\n../lib\\n' >app/r.txt
                git init -q; git add .; git -c user.name=a -c user.email=a@example.org commit -qm a; git tag v1.2.0
                cd app; moor batch run --id paths --python r.txt -- sh -c 'vendored; python -c "import sibling; print(sibling.TEXT)"'
                """);
        var same = PythonCluster.python(shell, """
                os.chdir("repo/app")
                source = lambda id: client._transport.json("GET", "/moorage/v1/batch/" + id)["definition"]["python"]["source"]
                print(run("vendored", id="same", python="r.txt"), source("same") == source("paths"))
                """);

        assertThat(output).contains("vendored 7", "describe-name: v1.2.0-0-g", "git ignores: 'app/model.joblib'.");
        assertThat(same.output()).contains("vendored 7 True");
    }
}

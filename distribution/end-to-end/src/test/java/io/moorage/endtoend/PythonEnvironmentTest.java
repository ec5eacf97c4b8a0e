package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The main uses of Python environments, with uv and a real index. {@link PythonProjectsTest} has the others. */
@Tag("root")
@Tag("uv")
class PythonEnvironmentTest {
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
    void shouldKeepAServicesVersionsUntilItsRequirementsChange() throws IOException {
        python.wheels.publish("leaf", "1");
        python.wheels.publish("web", "1", "leaf");
        var shell = python.shell("service");
        shell.output("""
                printf -- '--index-url http://%s/simple\\n-r base.txt\\n' $INDEX >requirements.txt; echo web >base.txt
                cat >web.yaml <<'END'
                moorage: 1
                kind: service
                id: web
                user: nobody
                python: requirements.txt
                command: exec sleep 3600
                health: {command: leaf}
                END
                moor run web.yaml
                """);

        python.wheels.publish("leaf", "2");

        assertThat(shell.output("moor run web.yaml")).contains("unchanged").doesNotContain("Resolving");
        assertThat(shell.output(
                        "moor exec web -- sh -c 'exec 2>&1; leaf; touch $VIRTUAL_ENV/x; chmod u+w $VIRTUAL_ENV; :'"))
                .contains("leaf 1", "Permission denied", "Operation not permitted");

        var failed = shell.run("echo web==9 >base.txt; moor run web.yaml");

        assertThat(failed.exitCode()).isNotZero();
        assertThat(failed.output()).contains("Cannot resolve the Python requirements", "web==9");
        assertThat(shell.output("echo web >base.txt; moor run web.yaml")).contains("unchanged", "healthy");
    }

    @Test
    void shouldRunAnExecutorsCallsWithThePackagesOfAScript() throws IOException {
        python.wheels.publish("tool", "3");
        var shell = python.shell("executor");

        var output = shell.output("""
                cat >main.py <<'END'
                # /// script
                # dependencies = ["tool"]
                # ///
                import moorage, os
                def version(n):
                    import tool
                    return int(tool.VERSION) * n
                if __name__ == "__main__":
                    index = {"UV_DEFAULT_INDEX": f"http://{os.environ['INDEX']}/simple"}
                    with moorage.Executor(python=__file__, env=index, cpus=0.1) as pool:
                        print(list(pool.map(version, range(3))))
                END
                python3 main.py
                """);

        assertThat(output).contains("[0, 3, 6]");
    }

    @Test
    void shouldInstallATeamsPackagesFromLoopbackOnlyWithAGrant() throws IOException {
        python.wheels.publish("local", "1");
        var shell = python.shell("team");
        var run = """
                printf -- '--index-url http://%s/simple\\nlocal\\n' $INDEX >requirements.txt
                echo '{moorage: 1, kind: job, id: red-job, python: requirements.txt, command: "true"}' >job.yaml
                MOOR_TOKEN=$(moor token create ann --role red) moor run job.yaml
                """;

        var refused = shell.run(run);
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("'local_urls'");

        shell.output("""
                echo '{"roles": {"red": {"local_urls": ["http://localhost:*/"]}}}' >policy.json
                moor rules apply --launch-policy policy.json
                """);
        assertThat(shell.output(run)).contains("succeeded");
    }
}

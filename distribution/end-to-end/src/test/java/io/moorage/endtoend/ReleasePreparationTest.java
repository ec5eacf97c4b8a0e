package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The master locks the Python packages of a release, with no client that waits for it. */
@Tag("root")
@Tag("uv")
class ReleasePreparationTest {
    private static final String APPLICATIONS = "/moorage/v1/workloads/application";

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
    void shouldLockPackagesThroughAKilledMasterAndChangeNothingIfThatFails() throws IOException {
        python.wheels.publish("leaf", "1");
        var shell = python.shell("shop");

        submit(shell, "leaf", 99999);
        assertThat(awaitRelease(1).path("message").asText()).contains("fits on no agent", "One instance needs");

        submit(shell, "leaf", 128);
        python.cluster.kill();
        python.cluster.startAgain();
        assertSucceeded(awaitRelease(2));
        assertThat(shell.output("moor exec web -- leaf")).contains("leaf 1");

        python.wheels.publish("leaf", "2");
        submit(shell, "leaf==9", 128);
        var failed = awaitRelease(3);
        assertThat(failed.path("message").asText()).contains("Cannot resolve the Python requirements");
        assertThat(shell.output(
                        "moor logs --stderr " + failed.at("/failedTask/id").asText()))
                .contains("leaf==9");

        submit(shell, "leaf", 129);
        assertSucceeded(awaitRelease(4));
        assertThat(shell.output("moor exec web -- leaf")).contains("leaf 1");
    }

    @Test
    void shouldMakeABundleOfAFinishedTasksFileOfUpTo16MiB() throws IOException {
        var shell = python.shell("files");
        var make = "mkdir out; yes | head -c 16777216 >out/fits; head -c 16777217 /dev/zero >large";
        shell.output("""
                echo '{moorage: 1, kind: job, id: maker, command: "%s"}' >maker.yaml; moor run maker.yaml
                echo '{moorage: 1, kind: service, id: runner, command: "touch file; sleep 999"}' >runner.yaml; moor run runner.yaml
                """.formatted(make));

        var made = bundle(shell, "batch/maker", "out/fits");
        var id = made.replaceFirst("(?s).*(sha256:\\w+).*", "$1");

        assertThat(made).endsWith("200");
        assertThat(shell.output("""
                        echo '{moorage: 1, kind: job, id: reader, workdir: "%s", command: "yes | head -c 16777216 | cmp - fits"}' >reader.yaml
                        moor run reader.yaml
                        """.formatted(id))).contains("succeeded");
        assertThat(bundle(shell, "batch/maker", "large")).endsWith("413");
        assertThat(bundle(shell, "batch/maker", "missing")).endsWith("404");
        assertThat(bundle(shell, "batch/maker", "../fits")).endsWith("400");
        assertThat(bundle(shell, "batch/maker", "stdout")).endsWith("400");
        assertThat(bundle(shell, "service/runner", "file")).endsWith("409");
    }

    /** Returns the response's body, followed by its status. */
    private static String bundle(TestHost shell, String workload, String path) {
        var api = python.cluster.api();
        var task = api.require("/moorage/v1/workloads/" + workload).at("/tasks/0");
        var framework = api.require("/moorage/v1/workloads").findParents("frameworkId").stream()
                .filter(kind -> workload.startsWith(kind.path("name").asText() + "/"))
                .findFirst()
                .orElseThrow();
        return shell.output("""
                curl -sS -w '%%{http_code}' --json '{"frameworkId": %s, "taskId": %s, "agentId": %s, "path": "%s"}' %s/moorage/v1/bundles/from-task
                """.formatted(
                        framework.get("frameworkId"), task.get("id"), task.get("agentId"), path, python.cluster.url()));
    }

    private static void submit(TestHost shell, String requirement, int memMib) {
        var source = shell.output("""
                mkdir -p source; printf -- '--index-url http://%%s/simple\\n%s\\n' $INDEX >source/requirements.txt
                python3 -c 'import moorage; print(moorage.Client().upload("source"))'
                """.formatted(requirement));
        python.cluster.api().put(APPLICATIONS, """
                {"moorage": 1, "kind": "application", "id": "shop", "watch": "0s", "parts": [
                  {"moorage": 1, "kind": "service", "id": "web", "command": "exec sleep 3600", "mem": "%dMiB", "python":
                    {"requirements": "requirements.txt", "source": "%s", "entry": "requirements.txt", "directory": ""}}]}
                """.formatted(memMib, source.strip()));
    }

    private static JsonNode awaitRelease(int number) {
        return python.cluster.awaitPresent(
                "release %d has ended".formatted(number),
                () -> Optional.of(
                                python.cluster.api().get(APPLICATIONS + "/shop").at("/status/releases/0"))
                        .filter(release -> release.path("number").asInt() == number && release.hasNonNull("endedAt")));
    }

    private static void assertSucceeded(JsonNode release) {
        assertThat(release.path("phase").asText()).as("%s", release).isEqualTo("SUCCEEDED");
    }
}

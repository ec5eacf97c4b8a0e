package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.Json;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs definition files against a real master with all three frameworks. */
@EnabledOnOs(OS.LINUX)
@Tag("system")
class RunEndToEndTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private final LocalCluster up = SHARED.cluster();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{id: bad, cmd: x, mem: 512M}|is a number of megabytes: write 512",
                "{id: bad, comand: x}|Did you mean 'command'?",
                "{id: g, apps: [{id: /bad, cmd: x}, {id: b}]}|'cmd' or 'args'",
                "{name: bad, command: x, schedule: 61 * * * *}|not a valid minute",
                "{name: bad, command: x, parents: [absent]}|does not exist",
                "{id: bad, tasks: [x], after: [absent]}|does not exist"
            })
    void shouldRejectInADryRunWhatTheRealRunRejects(String text, String cause) throws IOException {
        var dry = run(text, "--dry-run");
        var real = run(text);

        assertThat(dry.exitCode()).isEqualTo(real.exitCode()).isEqualTo(1);
        assertThat(dry.errors()).isEqualTo(real.errors()).contains(cause, "line 1");
        assertThat(get("/v2/apps/bad").notFound()).isTrue();
    }

    @Test
    void shouldPreviewRunAndReimportEveryKind() throws IOException {
        var text = String.join(
                "\n---\n",
                "{name: child, command: x, parents: [top]}",
                "{name: top, command: x, schedule: R/2999-01-01/P1D, container: {image: i}, uris: [/u]}",
                "{id: second, tasks: [true], cpus: 0.1, after: [first]}",
                "{id: first, command: true, array: 1, cpus: 0.1}",
                "{id: all/a, instances: 0, healthChecks: [{}], container: {docker: {image: i, network: BRIDGE}}}");
        var paths = List.of("/v2/apps/all/a", "/v2/groups/all", "/v1/scheduler/job/top", "/v1/scheduler/job/child");

        var dry = run(text, "--dry-run");
        assertThat(dry.errors()).isEmpty();
        assertThat(dry.output()).contains("Next: 2999-01-01", "+ child", "+ second", "+ /all/a");
        assertThat(paths).noneMatch(path -> get(path).ok());

        assertThat(run(text, "--detach", "-o", "json").json()).hasSize(5);
        for (var path : paths) {
            var again = run(get(path).text(), "--dry-run");
            assertThat(again.errors()).as(path).isEmpty();
            assertThat(again.output()).as(path).contains("No changes.");
        }
        assertThat(run(get("/moorage/v1/batch/first").text().replace("\"first\"", "\"copy\""), "--dry-run")
                        .errors())
                .isEmpty();
    }

    @Test
    void shouldFailForACrashAfterStartingAndRollBack() throws IOException {
        var app = "{id: crash, cmd: '%s', cpus: 0.01, mem: 16, backoffSeconds: 0}";
        assertThat(run(app.formatted("sleep 600"), "--watch", "10s").errors()).isEmpty();

        var crash = run(app.formatted("sleep 0.2; exit 3"), "--watch", "30s");

        assertThat(crash.exitCode()).isEqualTo(1);
        assertThat(crash.errors()).contains("exit code 3", "moor rollback /crash");
        assertThat(Terminal.at(up).run("history", "crash").output()).contains("healthy", "cmd");
        assertThat(Terminal.at(up).run("diff", "crash").output()).contains("~ cmd: \"sleep 600\" -> ");
        assertThat(Terminal.at(up).run("rollback", "crash").output()).contains("/crash is running: 1 of 1");
        assertThat(get("/v2/apps/crash").json().at("/app/cmd").asText()).isEqualTo("sleep 600");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "service|command: '%s', cpus: 0.01, mem: 16, backoffSeconds: 0",
                "pod|containers: [{name: c, resources: {cpus: 0.01, mem: 16}, exec: {command: {shell: '%s'}}}]"
            })
    void shouldWatchADefinitionThatNamesItsKind(String kind, String fields) throws IOException {
        var text = "{kind: " + kind + ", id: watched-" + kind + ", " + fields + "}";

        var crash = run(text.formatted("sleep 1; exit 3"), "--watch", "30s");
        assertThat(crash.exitCode()).isOne();
        assertThat(crash.errors()).containsPattern("(code|status) 3");

        var fixed = run(text.formatted("sleep 600"), "--watch", "1s", "--force", "--output=json");
        assertThat(fixed.json()).isEqualTo(report(kind, "watched-" + kind));
        var status = get("/v2/status/watched-" + kind + "?embed=moorage.progress");
        assertThat(status.json().path("shortestUptimeMillis").asLong()).isGreaterThanOrEqualTo(1000);
    }

    @Test
    void shouldOrderServicesThatNameTheirKind() throws IOException {
        var text = """
                - {kind: service, id: /line/c, command: sleep 600, cpus: 0.01, mem: 16, dependencies: [b]}
                - {id: /line/b, cmd: sleep 600, cpus: 0.01, mem: 16, dependencies: [a]}
                - {kind: service, id: /line/a, command: sleep 600, cpus: %s, mem: 16}
                """;

        assertThat(run(text.formatted("9999"), "--timeout", "1").errors())
                .contains("'/line/a' cannot be placed on any agent", "waiting for '/line/a'");
        assertThat(get("/v2/tasks").text()).doesNotContain("/line/");

        var results = run(text.formatted("0.01"), "--force", "--output=json").json();
        assertThat(results.get(0)).isEqualTo(report("service", "line/c"));
        assertThat(results.at("/1/tasksRunning").asInt()).isOne();
        assertThat(results.get(2)).isEqualTo(report("service", "line/a"));
    }

    @Test
    void shouldWarnOfTheSharedDnsNameOfAServiceThatNamesItsKind() throws IOException {
        run("{id: /dns/same, cmd: x, instances: 0}");
        var text = "{kind: service, id: same-dns, command: x, instances: 0}";

        assertThat(run(text, "--dry-run").errors()).containsOnlyOnce("have the same DNS name");
        assertThat(run(text).errors()).containsOnlyOnce("have the same DNS name");
    }

    @Test
    void shouldStopAtTheCanaryOfAServiceThatNamesItsKind() throws IOException {
        run("{id: bird, cmd: sleep 600, cpus: 0.01, mem: 16, upgradeStrategy: {canaries: 1, minHealthySeconds: 0}}");

        var result = run("{kind: service, id: bird, command: sleep 601}");

        assertThat(result.exitCode()).as(result.errors()).isZero();
        assertThat(result.output()).contains("moor promote /bird");
        Terminal.at(up).run("rm", "/bird", "--force");
    }

    @Test
    void shouldNameTheAppThatStallsAnOrderedDeployment() throws IOException {
        var result = run("[{id: base, cmd: x, instances: 0}, {id: huge, cmd: x, cpus: 9999, dependencies: [base]}]");

        assertThat(result.errors()).contains("'/huge' cannot be placed");
        assertThat(Terminal.at(up).run("rm", "huge").errors()).isEmpty();
    }

    @Test
    void shouldDeployAGroupInOrderAndWaitForPromotion() throws IOException {
        var group =
                "{id: shop, groups: [{id: front, dependencies: [../db], apps: [{id: web, %1$s}]}], apps: [{id: db, %1$s, upgradeStrategy: {canaries: 1, minHealthySeconds: 0}}]}";
        assertThat(run(group.formatted("cmd: sleep 600, cpus: 0.01, mem: 16")).errors())
                .isEmpty();

        assertThat(run(group.formatted("cmd: sleep 601")).output()).contains("moor promote /shop/db");

        assertThat(Terminal.at(up).run("deployments").output())
                .contains("1 of 1 canaries", "waiting for earlier steps");
        assertThat(Terminal.at(up).run("describe", "db").output()).contains("awaiting promotion", "(old)");
        assertThat(Terminal.at(up).run("pause", "db").output()).contains("moor resume /shop/db");
        assertThat(Terminal.at(up).run("resume", "db").output()).contains("moor promote /shop/db");
        assertThat(Terminal.at(up).run("promote", "db").output()).contains("/shop/db is running");
        assertThat(get("/v2/apps/shop/front/web").json().at("/app/deployments")).isEmpty();
    }

    @Test
    void shouldRemoveAGroupAndKeepItsVolumesUnlessPurged() throws IOException {
        var group = """
                {id: %s, groups: [{id: sub, apps: [{id: idle, cmd: x, instances: 0}]}], apps: [{id: data, cmd: sleep 600,
                  cpus: 0.01, mem: 16, container: {volumes: [{containerPath: d, mode: RW, persistent: {size: 1}}]}}]}""";
        assertThat(run(group.formatted("saved")).errors()).isEmpty();
        assertThat(run(group.formatted("purged")).errors()).isEmpty();
        assertThat(run("{id: saved/huge, cmd: x, cpus: 9999}").errors()).contains("cannot be placed");

        for (var other : List.of("/", "", "/saved/..", "sub", "/saved/apps")) {
            assertThat(Terminal.at(up).run("rm", other).exitCode()).as(other).isOne();
        }
        var removed = Terminal.at(up).run("rm", "saved");
        assertThat(removed.output())
                .as(removed.errors())
                .contains("Removed /saved/sub/idle.", "moor volume restore /saved/data", "Removed group /saved.");
        assertThat(Terminal.at(up).run("rm", "/purged/", "--purge", "--yes").output())
                .endsWith("Removed group /purged.\n");

        assertThat(get("/v2/groups").json().toString()).doesNotContain("/saved", "/purged");
        assertThat(Terminal.at(up).run("volume", "list").output()).containsOnlyOnce("kept until");
    }

    @Test
    void shouldNameRetainedFieldsAndResetThemOnRequest() throws IOException {
        run("{id: kept, cmd: x, instances: 0, env: {A: b}}");
        var shorter = "{id: kept, cmd: x, instances: 0}";

        assertThat(run(shorter).output()).contains("No changes to /kept.", "left unchanged: env. Use --replace");
        assertThat(run(shorter, "--replace", "--dry-run").output()).contains("- env.A");
        assertThat(run(shorter, "--replace").output()).contains("Changed /kept.");
        assertThat(get("/v2/apps/kept").json().at("/app/env")).isEmpty();
    }

    @Test
    void shouldNameRetainedFieldsOfServicesThatAreDeployedTogether() throws IOException {
        var group = "{id: both, apps: [{id: a, %1$s%2$s}, {id: b, %1$s, dependencies: [/both/a]}]}";
        var common = "cmd: \"x\\ny\\n\", instances: 0";
        run(group.formatted(common, ", visibleTo: [other]"));

        assertThat(run(group.formatted(common, "")).output()).containsOnlyOnce("left unchanged: visibleTo.");
        assertThat(Terminal.at(up).run("describe", "/both/a").output())
                .contains("  command     x\n              y\n  resources");
    }

    @Test
    void shouldSuggestARollbackInsteadOfARemovalIfAChangeCannotFit() throws IOException {
        run("{id: grown, cmd: sleep 600, cpus: 0.01, mem: 16}");

        assertThat(run("{id: grown, cmd: x, instances: 1, mem: 100000000}").errors())
                .contains("moor rollback /grown")
                .doesNotContain("moor rm");
        Terminal.at(up).run("rm", "/grown", "--force");
    }

    @Test
    void shouldWarnOfAJobThatRunsOnlyManually() throws IOException {
        assertThat(run("{name: manual, command: true, schedule: R0//PT1H}").errors())
                .contains("no future run");
        assertThat(Terminal.at(up)
                        .master()
                        .put("/v1/scheduler/job/manual", Json.object())
                        .ok())
                .isTrue();
    }

    @Test
    void shouldEscapeControlCharacters() throws IOException {
        run("{id: escape, instances: 0, cmd: \"a\\e[31m\\x9b\"}");

        assertThat(Terminal.at(up).run("describe", "/escape").output())
                .contains("a\\u001B[31m\\u009B")
                .doesNotContain("\033");
    }

    @Test
    void shouldExplainThatTheOldInstanceHoldsThePort() throws Exception {
        // Any port chosen in advance could already belong to a task of another test.
        run("{id: fixed, cmd: exec sleep 600, cpus: 0.1, ports: [0]}");
        int port =
                get("/v2/apps/fixed").json().requiredAt("/app/tasks/0/ports/0").asInt();

        run("{id: fixed, requirePorts: true, ports: [%d]}".formatted(port), "--detach");
        up.await(
                "the explanation",
                () -> Terminal.at(up).run("describe", "/fixed").output().contains("old instance holds port " + port));

        assertThat(run("{id: fixed, mem: 64}", "--dry-run").errors()).contains("locked");
        assertThat(run("{id: fixed, upgradeStrategy: {minimumHealthCapacity: 0}}", "--force")
                        .output())
                .contains("is running: 1 of 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id: needs-a, cmd: x|needs-a",
                "name: needs-b, command: x, schedule: R1//PT1H|needs-b",
                "id: needs-c, tasks: [x]|needs-c"
            })
    void shouldNameAResourceThatIsLacking(String fields, String id) throws Exception {
        up.api().put("/moorage/v1/cluster-resources/fpga", "{\"total\":0}");
        run("{%s, cpus: 0.1, gpus: 1, resources: {fpga: 2}}".formatted(fields), "--detach");

        up.await(
                "the explanation",
                () -> Terminal.at(up).run("explain", id).output().contains("resource 'fpga' has 0 of 0 in use"));
        assertThat(Terminal.at(up).run("describe", id).output()).contains("1 gpus, 2 fpga");
    }

    @ParameterizedTest
    @Tag("full")
    @Tag("scenarios")
    @CsvSource(
            delimiter = '|',
            value = {
                "service|id: executor-a, backoffSeconds: 300, executor: ./run-once-executor.py, cmd",
                "cron|name: executor-b, schedule: R1//PT1H, executor: python3 run-once-executor.py, command",
                "batch|id: executor-c, array: 1, executor: ./run-once-executor.py, command"
            })
    void shouldFetchRunAndShutDownACustomExecutor(String kind, String fields) throws Exception {
        var executor = Path.of("src/test/resources/run-once-executor.py").toAbsolutePath();
        var result = up.home().resolve(kind);

        run("{%s: touch %s, cpus: 0.1, uris: [%s]}".formatted(fields, result, executor), "--detach");

        up.await("the shutdown", () -> Files.exists(up.home().resolve(kind + ".shutdown")));
        assertThat(result).exists();
    }

    @ParameterizedTest
    @Tag("root")
    @Tag("full")
    @Tag("scenarios")
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "switching users needs root")
    @CsvSource(
            delimiter = '|',
            value = {
                "service|id: user-a, backoffSeconds: 300, user: nobody, cmd",
                "cron|name: user-b, schedule: R1//PT1H, runAsUser: nobody, command",
                "batch|id: user-c, array: 1, user: nobody, command"
            })
    void shouldWriteToAHostVolumeAsTheUser(String kind, String fields) throws Exception {
        var volume = Files.createDirectory(up.home().resolve(kind + "-volume"));
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwx--x--x"));
        Files.setPosixFilePermissions(volume, PosixFilePermissions.fromString("rwxrwxrwx"));
        var container = "{type: MESOS, volumes: [{hostPath: %s, containerPath: data}]}".formatted(volume);

        run("{%s: touch data/file, cpus: 0.1, container: %s}".formatted(fields, container), "--detach");

        up.await("the file", () -> Files.exists(volume.resolve("file")));
        assertThat(Files.getOwner(volume.resolve("file")).getName()).isEqualTo("nobody");
    }

    private JsonNode report(String kind, String id) {
        return get("/moorage/v1/workloads/" + kind + "/" + id).json();
    }

    private Answer get(String path) {
        return Terminal.at(up).master().get(path);
    }

    private Terminal.Result run(String text, String... flags) throws IOException {
        var file = Files.writeString(up.home().resolve("run.yaml"), text, StandardCharsets.UTF_16);
        return Terminal.at(up)
                .run(Stream.concat(Stream.of("run", file.toString()), Stream.of(flags))
                        .toArray(String[]::new));
    }
}

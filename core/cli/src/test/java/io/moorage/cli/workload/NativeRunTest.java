package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeRunTest {
    private static final String CREW = "moorage: 1\nkind: crew\nid: a\n";
    private static final String WEB = "moorage: 1\nkind: service\nid: web\ncommand: serve\n";

    @TempDir
    Path home;

    private FormatMaster master;

    @BeforeEach
    void start() throws IOException {
        master = new FormatMaster(home);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldSendOnlyByPutAndPrintWarnings() throws IOException {
        master.acceptCrews("a")
                .answer("PUT crew", 201, "{'created': true, 'changed': true, 'warnings': ['Mind the gap.']}");

        var result = master.moor("run", master.write("a.yaml", CREW + "x-anchor: 1\nsize: 2\n"));

        assertThat(result.exitCode()).as(result.errors()).isZero();
        assertThat(result.output()).startsWith("Created crew:a.");
        assertThat(result.errors()).isEqualTo("moor: warning: Mind the gap.\n");
        assertThat(master.writes()).containsExactly("PUT crew");
        assertThat(master.lastBody()).hasToString("{\"moorage\":1,\"kind\":\"crew\",\"id\":\"a\",\"size\":2}");
    }

    @Test
    void shouldLocateEachError() throws IOException {
        master.answer(
                "PUT crew",
                422,
                "{'details': [{'path': '/helth', 'errors': ['Did you mean `health`?']}, {'path': '/files//etc/a.conf/txt', 'errors': ['Unknown.']}]}");
        var file = master.write("a.yaml", CREW + "helth: /\nfiles:\n  /etc/a.conf:\n    template: false\n    txt: x\n");

        var result = master.moor("run", file);

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains(
                        file + ", line 4: 'helth': Did you mean 'health'?",
                        file + ", line 8: 'files./etc/a.conf.txt': Unknown.");
    }

    @Test
    void shouldReportAnUnchangedFileAndPassTheCheck() throws IOException {
        master.acceptCrews("a")
                .answer("PUT crew", 200, "{'changed': false, 'before': {'size': 1}, 'after': {'size': 1}}");
        var file = master.write("a.yaml", CREW);

        assertThat(master.moor("run", file).output()).startsWith("crew:a is unchanged.");
        assertThat(master.moor("run", file, "--check"))
                .isEqualTo(new Terminal.Result(0, "= crew:a\nNo changes.\n", ""));
    }

    @Test
    void shouldShowRemovedFieldsAndFailTheCheck() throws IOException {
        master.answer("PUT crew", 200, "{'changed': true, 'before': {'size': 1, 'user': 'x'}, 'after': {'size': 2}}");
        var file = master.write("a.yaml", CREW);

        assertThat(master.moor("run", file, "--dry-run").exitCode()).isZero();
        var result = master.moor("run", file, "--check");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("~ size: 1 -> 2", "- user: \"x\"");
        assertThat(master.writes()).isEmpty();
    }

    @Test
    void shouldRunButNotPreviewWithAMasterThatCannotCompare() throws IOException {
        master.acceptCrews("a").answer("POST /moorage/v1/differences", 404, "{}");
        var file = master.write("a.yaml", CREW);

        assertThat(master.moor("run", file).exitCode()).isZero();
        assertThat(master.moor("run", file, "--dry-run").errors()).contains("Upgrade the masters");
    }

    @Test
    void shouldRemoveAScheduleThatTheFileNoLongerHas() throws IOException {
        master.answer("PUT batch", 200, "{'changed': false, 'role': '*'}")
                .answer("GET " + FormatMaster.ROOT, 200, "{'kinds': [{'name': 'batch'}, {'name': 'cron'}]}")
                .answer("GET batch/j", 200, "{'id': 'j'}")
                .answer("GET cron/j", 200, "{'converted': false, 'complete': {}}")
                .answer("DELETE cron/j", 200, "{}");
        var file = master.write("a.yaml", "{moorage: 1, kind: job, id: j, command: work}");

        assertThat(master.moor("run", file, "--check").exitCode()).isEqualTo(1);
        assertThat(master.writes()).isEmpty();
        assertThat(master.moor("run", file, "--detach").output()).contains("Removed cron:j");

        assertThat(master.writes()).containsExactly("PUT batch", "DELETE cron/j");
    }

    @Test
    void shouldNameAJobAsItsFileDoesAndAcceptThatName() throws IOException {
        master.answer("PUT batch", 201, "{'created': true, 'changed': true}")
                .answer("GET " + FormatMaster.ROOT, 200, "{'kinds': [{'name': 'batch'}, {'name': 'cron'}]}")
                .answer("GET cron/nightly", 200, "{'id': 'nightly'}")
                .answer("DELETE cron/nightly", 200, "{}");
        var file = master.write("a.yaml", "{moorage: 1, kind: job, id: j, command: work}");

        assertThat(master.moor("run", file, "--detach").output()).startsWith("Created job:j.");
        assertThat(master.moor("rm", "job:nightly").errors()).isEmpty();
        assertThat(master.writes()).containsExactly("PUT batch", "DELETE cron/nightly");
    }

    @Test
    void shouldAcceptAStepOfAnAbbreviatedWorkflow() {
        master.answer("GET " + FormatMaster.ROOT, 200, "{'kinds': [{'name': 'batch'}]}")
                .answer("GET batch", 200, "{'workloads': [{'id': 'ml/tune'}]}")
                .answer("GET batch/ml/tune--pick", 200, "{'id': 'ml/tune--pick'}")
                .answer("DELETE batch/ml/tune--pick", 200, "{}");

        assertThat(master.moor("rm", "tune--pick").errors()).isEmpty();
        assertThat(master.writes()).containsExactly("DELETE batch/ml/tune--pick");
    }

    @Test
    void shouldReportAStepThatCanNeverFit() throws IOException {
        master.answer(
                "PUT batch", 200, "{'changed': true, 'after': {'steps': {'big': {'cpus': 0.1, 'mem': '9000GiB'}}}}");

        master.answer(
                "GET /moorage/v1/explain/fit?role=*&cpus=0.1&mem=9216000.0",
                200,
                "{'cause': 'One instance needs more.'}");

        var result = master.moor("run", master.write("a.yaml", "{moorage: 1, kind: workflow, id: w}"), "--dry-run");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("Cannot be placed on any agent: 'big': One instance needs");
    }

    @Test
    void shouldFailWhenTheUpdateIsRolledBack() throws IOException {
        master.answer("PUT service", 200, "{'id': '/web', 'changed': true, 'version': '2'}")
                .answer("GET service/web", 200, """
                        {'id': '/web', 'rollout': {'version': '3', 'stage': 'SETTLED',
                          'failure': {'version': '2', 'message': 'A new instance exited.'},
                          'exits': [{'id': 'web.1', 'agentId': 'A1', 'version': '2', 'result': 'exit code 7'}]}}""");

        var result = master.moor("run", master.write("web.yaml", WEB));

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("exit code 7");
        assertThat(result.errors()).contains("failed and is being rolled back", "A new instance exited.");
    }

    @Test
    void shouldWaitForTheRollbackAfterTheLastFailure() throws IOException {
        var report = """
                {"id": "/web", "rollout": {"version": "%s", "stage": "IN_PROGRESS", "workedBefore": true, %s "exits": [
                  {"id": "a", "version": "2", "failure": true}, {"id": "b", "version": "2", "failure": true},
                  {"id": "c", "version": "2", "failure": true}]}}""";
        master.answer("PUT service", 200, "{'id': '/web', 'changed': true, 'version': '2'}")
                .answer("GET service/web", 200, report.formatted(2, ""))
                .fake()
                .answer(FakeMaster.SERVICES + "/web", 200, report.formatted(2, ""))
                .answer(FakeMaster.SERVICES + "/web", 200, report.formatted(3, "\"failure\": {\"version\": \"2\"},"));

        assertThat(master.moor("run", master.write("web.yaml", WEB)).errors()).contains("is being rolled back");
    }

    @Test
    void shouldNotWatchAServiceThatHasACheck() throws IOException {
        master.answer("PUT service", 200, "{'id': '/web', 'changed': true, 'version': '2'}")
                .answer("GET service/web", 200, "{'id': '/web', 'rollout': {'stage': 'SETTLED', 'uptimeMillis': 0}}");
        var terminal = new Terminal(home, Map.of("MOOR_MASTER", master.fake().address(), "MOOR_WATCH", ""));
        var file = master.write("web.yaml", WEB + "port: 80\n");

        assertThat(CompletableFuture.supplyAsync(() -> terminal.run("run", file).exitCode()))
                .succeedsWithin(Duration.ofSeconds(30))
                .isEqualTo(0);
    }

    @Test
    void shouldValidateAScheduleWithoutItsPendingParent() throws IOException {
        master.answer("GET " + FormatMaster.ROOT, 200, "{'kinds': [{'name': 'cron'}]}")
                .answer("PUT cron", 200, "{'changed': true, 'after': {}}");
        // Definitions with a source of their own are submitted one by one.
        var file = master.write(
                "a.yaml",
                "[{moorage: 1, kind: job, id: b, schedule: {after: a}}, {moorage: 1, kind: job, id: a, source: x, schedule: '@daily'}]");

        assertThat(master.moor("run", file, "--dry-run").output())
                .containsSubsequence("+ cron:a", "+ cron:b", "{\"after\":\"a\"}");
        assertThat(master.lastBody().get("schedule").has("after")).isFalse();
    }

    @Test
    void shouldFailWhenTheUpdateOfAPodIsRolledBack() throws IOException {
        master.answer("PUT service", 200, "{'id': '/web', 'changed': true, 'version': '2'}")
                .answer("GET pod/web", 200, """
                        {'id': '/web', 'definedAs': 'service',
                         'rollout': {'version': '3', 'failure': {'version': '2', 'message': 'Too slow.'}}}""");

        var result = master.moor(
                "run", master.write("web.yaml", "{moorage: 1, kind: service, id: web, containers: {a: {command: x}}}"));

        assertThat(result.errors()).contains("'pod:/web' failed and is being rolled back", "Too slow.");
    }

    @Test
    void shouldWaitForAnExistingWorkloadOfAnotherKind() throws IOException {
        master.acceptCrews("a").answer("GET batch/migrate", 200, "{'id': 'migrate', 'state': 'failed'}");
        var file = master.write("a.yaml", CREW + "after: migrate\n");

        assertThat(master.moor("run", file).errors()).contains("'batch:migrate' has failed");
        assertThat(master.writes()).isEmpty();

        master.answer("GET batch/migrate", 200, "{'id': 'migrate', 'state': 'succeeded'}");
        assertThat(master.moor("run", file).exitCode()).isZero();
        assertThat(master.lastBody().has("after")).isFalse();
    }

    @Test
    void shouldPassVariablesOfTheShell() throws IOException {
        master.acceptCrews("a");

        master.moor("run", master.write("a.yaml", CREW + "passEnv: MOOR_WATCH\n"));

        assertThat(master.lastBody().get("env")).hasToString("{\"MOOR_WATCH\":\"0s\"}");
        assertThat(master.lastBody().has("passEnv")).isFalse();
    }
}

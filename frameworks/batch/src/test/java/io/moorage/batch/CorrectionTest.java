package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TaskFiles;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorrectionTest {
    private static final String CI = """
            {'id':'ci','steps':[
              {'name':'a','command':'make','outputs':['bin']},
              {'name':'b','after':['a'],'command':'typo','array':2},
              {'name':'c','after':['b'],'command':'pack'},
              {'name':'alert','afterFailure':['b'],'command':'mail'}]}""";
    private static final String FIXED = CI.replace("typo", "test");

    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void addAgent() {
        host.addAgent("agent", 8);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldRerunOnlyTheFailedTasksOfACorrectedStep(boolean restart) {
        var first = failStepB();

        assertThat(put("/ci?dryRun=true", FIXED).status()).isEqualTo(200);
        assertThat(host.start()).isEmpty();
        assertThat(BatchHost.json(put("/ci", FIXED)).path("corrected")).hasToString("[\"b\"]");
        if (restart) {
            host.world().restart();
        }

        var again = run("b", 0);
        assertThat(again.index()).isEqualTo(1);
        assertThat(again.info().command().value()).isEqualTo("test");
        assertThat(again.info().files().orElseThrow().inputs())
                .extracting(TaskFiles.Input::taskId)
                .containsExactly(first.id());
        run("c", 0);
        assertThat(host.get("/ci").findValuesAsText("state"))
                .containsExactly("succeeded", "succeeded", "succeeded", "succeeded", "skipped");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'array':2 | 'array':3                   | 3",
                "'array':2 | 'array':'1-2'               | 2",
                "'array':2 | 'array':2,'outputs':['log'] | 2",
                "'array':2 | 'array':2,'gang':true       | 2",
                "'array':2 | 'array':2,'priority':5      | 1",
                "'name':'b','after':['a'] | 'name':'b'   | 2"
            })
    void shouldDiscardSucceededTasksOnlyIfTheirShapeChanges(String old, String changed, int tasks) {
        failStepB();

        assertThat(put("/ci", CI.replace(old, changed)).status()).isEqualTo(200);

        run("b", new int[tasks]);
        run("c", 0);
        assertThat(host.tasks()).extracting(BatchTask::id).doesNotHaveDuplicates();
        host.request("DELETE", "/ci", "");
        assertThat(host.world().committed()).isEmpty();
    }

    @Test
    void shouldGiveANewDirectoryOnlyToTheStepsThatRunAgain() {
        var old = "sha256:" + "a".repeat(64);
        var fixed = "sha256:" + "b".repeat(64);
        var workflow =
                "{'id':'ci','workdir':'" + old + "','command':'x','steps':[{'name':'a'},{'name':'b','after':['a']}]}";
        host.submit(workflow);
        run("a", 0);
        run("b", 1);

        var response = BatchHost.json(put("/ci", workflow.replace(old, fixed)));

        assertThat(response.path("corrected")).hasToString("[\"b\"]");
        assertThat(response.path("definition").findValuesAsText("uri"))
                .containsExactly("bundle:" + old, "bundle:" + fixed);
    }

    @Test
    void shouldRerunAListedTaskWhoseCommandChanged() {
        var listed = "{'id':'ci','steps':[{'name':'a','tasks':['one','two','typo']}]}";
        host.submit(listed);
        run("a", 0, 0, 1);

        put("/ci", listed.replace("'two','typo'", "'2','3'"));

        host.start();
        assertThat(host.live()).extracting(BatchTask::index).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void shouldAddRemoveAndReorderStepsAroundOneThatIsRunning() {
        host.submit("""
                {'id':'ci','command':'x','steps':[{'name':'a'},{'name':'huge','cpus':99,'priority':1},
                  {'name':'gang','cpus':99,'gang':true,'array':2}]}""");
        assertThat(host.start()).containsExactly("ci--a");
        var running = host.live().getFirst();

        put("/ci", "{'id':'ci','command':'x','steps':[{'name':'huge'},{'name':'new','after':['a']},{'name':'a'}]}");

        assertThat(host.start()).containsExactlyInAnyOrder("ci--a", "ci--huge");
        var steps = host.get("/ci").path("definition");
        assertThat(steps.findValuesAsText("name")).containsExactly("huge", "a", "new");
        host.world().restart();
        assertThat(host.get("/ci").path("definition")).isEqualTo(steps);
        host.runAll();
        assertThat(running.killWanted()).isFalse();
        assertThat(host.tasks()).extracting(BatchTask::job).containsExactly("ci--a", "ci--huge", "ci--new");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "make      | other                           | 409 | change 'command' of step 'a': it has succeeded",
                "'a'       | 'renamed'                       | 409 | remove step 'a': it has succeeded",
                "'id':'ci' | 'id':'ci','mem':999             | 409 | change 'mem' of step 'a'",
                "'id':'ci' | 'id':'ci','role':'other'        | 409 | Cannot change the 'role'",
                "'id':'ci' | 'id':'ci','forgetAfterSeconds':1 | 409 | 'forgetAfter'",
                "test      | typo                            | 409 | already exists with the same definition",
                "'id':'ci' | 'id':'other'                    | 422 | must be 'ci'",
                "'c'       | 'taken'                         | 409 | 'ci--taken' already exists",
                "['b']     | ['none']                        | 422 | Unknown step"
            })
    void shouldRejectOtherChangesAndKeepEverything(String old, String changed, int status, String message) {
        failStepB();
        host.submit("{'id':'ci--taken','tasks':['x'],'cpus':99}");
        var stored = host.world().committed().toString();

        var response = put("/ci", FIXED.replace(old, changed));

        assertThat(response.body().toUtf8()).contains(message);
        assertThat(response.status()).isEqualTo(status);
        assertThat(host.world().committed()).hasToString(stored);
        assertThat(host.start()).isEmpty();
    }

    @Test
    void shouldRejectAChangeWhileTheStepOrADependentOneIsRunning() {
        host.submit(CI);
        run("a", 0);
        host.start();
        assertThat(put("/ci", FIXED).body().toUtf8()).contains("step 'b': it is running");

        host.live().forEach(task -> host.exit(task, 1));
        host.start();
        assertThat(put("/ci", FIXED).body().toUtf8()).contains("Step 'alert' depends on a changed step");
    }

    @Test
    void shouldKeepTheTenantsRoleAndUserAndHideTheWorkflowFromOthers() {
        actAs("red");
        var user = failStepB().info().command().user();
        assertThat(put("/ci", FIXED.replace("'array':2", "'user':'root'")).status())
                .isEqualTo(403);
        actAs("blue");
        assertThat(put("/ci", FIXED).status()).isEqualTo(404);

        host.world().actAs(Requester.UNRESTRICTED);
        var renamed = FIXED.replace("'b'", "'new'");
        assertThat(host.world()
                        .request("POST", "/moorage/v1/workloads/batch", renamed)
                        .status())
                .isEqualTo(200);

        assertThat(run("new", 0, 0).info().command().user()).isPresent().isEqualTo(user);
    }

    /** Returns the task of step "a". */
    private BatchTask failStepB() {
        host.submit(CI);
        var first = run("a", 0);
        run("b", 0, 127);
        run("alert", 0);
        return first;
    }

    private BatchTask run(String step, int... codes) {
        assertThat(host.start()).hasSize(codes.length).containsOnly("ci--" + step);
        var tasks = host.live();
        for (int i = 0; i < codes.length; i++) {
            host.exit(tasks.get(i), codes[i]);
        }
        return tasks.getFirst();
    }

    private Response put(String path, String definition) {
        return host.request("PUT", path, definition);
    }

    private void actAs(String role) {
        host.world().actAs(Requester.of(List.of(new Role(role)), LaunchPolicy.NONE));
    }
}

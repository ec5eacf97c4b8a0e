package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.batch.model.JobLimits;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredDefinitionTest {
    private static final String ONE = "/_stored/report";
    private static final String REPORT = """
            {'id':'report','parameters':[{'name':'DAY'},{'name':'MODE','default':'fast'}],'steps':[
              {'name':'load','command':'load $DAY','env':{'OWN':'1'}},
              {'name':'sum','after':['load'],'command':'sum','env':null}]}""";
    private static final String MONDAY = "{'parameters':{'DAY':'mon'}}";

    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void addAgent() {
        host.addAgent("a", 8);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"'array':1,'command':'x'", "'steps':[{'name':'a','command':'x'}]"})
    void shouldLetATemplateUseADeclaredParameter(String work) {
        var definition = "{'id':'report','parameters':[{'name':'DAY'}],'files':{'conf':'{{%s}}'}," + work + "}";
        assertThat(host.request("PUT", ONE, definition.formatted("DYA")).body().toUtf8())
                .contains("DYA", "not a variable of the task");
        assertThat(host.request("PUT", ONE, definition.formatted("DAY")).status())
                .isEqualTo(201);
        host.world().restart();

        dispatch(MONDAY);
        host.runAll();

        assertThat(host.tasks()).map(task -> task.variable("DAY")).containsExactly("mon");
    }

    @Test
    void shouldStoreWithoutRunningAndGiveEachRunItsOwnIdAndVariables() {
        assertThat(host.request("PUT", ONE + "?dryRun=true", REPORT).status()).isEqualTo(200);
        assertThat(host.request("PUT", ONE, REPORT).status()).isEqualTo(201);
        host.world().restart();
        assertThat(host.start()).isEmpty();

        var first = dispatch(MONDAY);
        var second = dispatch("{'parameters':{'DAY':'$(id); `x`','MODE':''}}");
        host.world().restart();
        host.runAll();

        assertThat(first).matches("report-[0-9a-f]{8}").isNotEqualTo(second);
        assertThat(host.tasks())
                .map(task -> String.join(
                        "|", task.job(), task.info().command().value(), task.variable("DAY"), task.variable("MODE")))
                .containsExactlyInAnyOrder(
                        first + "--load|load $DAY|mon|fast",
                        first + "--sum|sum|mon|fast",
                        second + "--load|load $DAY|$(id); `x`|",
                        second + "--sum|sum|$(id); `x`|");
    }

    @Test
    void shouldUpdateAndRemoveADefinitionWithoutChangingItsRuns() {
        var job = "{'id':'report','parameters':[],'array':1,'command':'%s'}";
        host.request("PUT", ONE, job.formatted("old"));
        dispatch("");
        assertThat(host.request("PUT", ONE, job.formatted("new")).status()).isEqualTo(200);
        dispatch("");
        var exported = host.get(ONE).path("definition");
        assertThat(BatchHost.json(host.request("PUT", ONE, exported.toString())).path("definition"))
                .isEqualTo(exported);
        assertThat(host.get("/_stored").findValuesAsText("id")).containsExactly("report");

        assertThat(host.request("DELETE", ONE, "").status()).isEqualTo(200);
        host.world().restart();
        host.runAll();

        assertThat(host.tasks()).map(task -> task.info().command().value()).containsExactlyInAnyOrder("old", "new");
        assertThat(host.get("/_stored").path("stored")).isEmpty();
        assertRejected(404, "does not exist", host.request("POST", ONE + "/runs", ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{}                                     | 422 | requires a value for 'DAY'",
                "{'parameters':{'DAY':'x','PATH':'/x'}} | 422 | no parameter 'PATH'. Its parameters are: DAY, MODE",
                "{'parameters':{'DAY':{'secret':'s'}}}  | 422 | /parameters/DAY",
                "{'parameters':{'DAY':'a\\u0000'}}      | 422 | NUL",
                "{'parameters':{'DAY':'x'},'role':'r'}  | 422 | Unknown field",
                "[]                                     | 400 | JSON object"
            })
    void shouldRejectARunWithWrongParameters(String request, int status, String message) {
        host.request("PUT", ONE, REPORT);

        assertRejected(status, message, host.request("POST", ONE + "/runs", request));
        assertThat(host.get("").path("jobs")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'MODE'     | 'DAY'                | also named",
                "'MODE'     | 'OWN'                | must not also be in 'env'",
                "'env':null | 'matrix':{'DAY':[1]} | must not also be in 'env' or 'matrix'",
                "'MODE'     | 'MOORAGE_STEP'       | name of an environment variable",
                "'MODE'     | 'A=B'                | name of an environment variable",
                "'default'  | 'value'              | Unknown field",
                "['load']   | ['none']             | Unknown step",
                "'report'   | 'other'              | must be 'report'",
                "'name':'sum' | 'name':'s234567890123456789012345678901234567890123456789' | ID of a run does not fit"
            })
    void shouldRejectAnInvalidDefinitionWhenItIsStored(String old, String changed, String message) {
        assertRejected(422, message, host.request("PUT", ONE, REPORT.replace(old, changed)));
        assertThat(host.world().committed()).isEmpty();
    }

    @Test
    void shouldNotRunADefinitionWithParametersDirectly() {
        assertRejected(422, "Store it with", host.request("POST", "", REPORT));
    }

    @Test
    void shouldHideADefinitionFromOtherTenantsAndRunItAsItsAuthorsUser() {
        actAs("red");
        assertRejected(403, "root", host.request("PUT", ONE, REPORT.replace("'env':null", "'user':'root'")));
        assertRejected(403, "blue", host.request("PUT", ONE, REPORT.replace("'steps'", "'role':'blue','steps'")));
        host.request("PUT", ONE, REPORT);

        actAs("blue");
        assertThat(host.get("/_stored").path("stored")).isEmpty();
        assertRejected(404, "does not exist", host.request("GET", ONE, ""));
        assertRejected(404, "does not exist", host.request("DELETE", ONE, ""));
        assertRejected(404, "does not exist", host.request("POST", ONE + "/runs", MONDAY));
        assertRejected(409, "another role", host.request("PUT", ONE, REPORT));

        host.world().actAs(Requester.UNRESTRICTED);
        host.request("PUT", ONE, REPORT.replace("fast", "slow"));
        var id = dispatch(MONDAY);
        host.start();
        assertThat(host.live().getFirst().info().command().user()).contains(RoleUser.of(new Role("red")));
        assertThat(host.get("/" + id).at("/definition/role").asText()).isEqualTo("red");
    }

    @Test
    void shouldApplyTheLaunchPolicyOfTheCallerWhoRunsIt() {
        host.request("PUT", ONE, REPORT.replace("'steps'", "'role':'red','user':'root','steps'"));

        actAs("red");

        assertRejected(403, "root", host.request("POST", ONE + "/runs", MONDAY));
    }

    @Test
    void shouldLimitTheNumberOfDefinitions() {
        for (int i = 0; i < JobLimits.STORED_MAX; i++) {
            assertThat(store("j" + i).status()).isEqualTo(201);
        }

        assertRejected(422, "limit of 500 stored definitions", store("more"));
        assertThat(store("j0").status()).isEqualTo(200);
    }

    private Response store(String id) {
        return host.request("PUT", "/_stored/" + id, "{'id':'%s','parameters':[],'tasks':['x']}".formatted(id));
    }

    private String dispatch(String request) {
        var response = host.request("POST", ONE + "/runs", request);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
        return BatchHost.json(response).path("id").asText();
    }

    private static void assertRejected(int status, String message, Response response) {
        assertThat(response.body().toUtf8()).contains(message);
        assertThat(response.status()).isEqualTo(status);
    }

    private void actAs(String role) {
        host.world().actAs(Requester.of(List.of(new Role(role)), LaunchPolicy.NONE));
    }
}

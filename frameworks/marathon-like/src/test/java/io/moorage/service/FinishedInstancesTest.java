package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FinishedInstancesTest extends DeploymentScenario {
    private static final String ONCE = "{'id':'/once','cmd':'%s','labels':{'MOORAGE_RESTART':'on-failure'}%s}";

    @ParameterizedTest
    @CsvSource({
        "on-failure, TASK_FINISHED, 0",
        "on-failure, TASK_FAILED, 1",
        "on-failure, TASK_KILLED, 1",
        "always, TASK_FINISHED, 1"
    })
    void shouldReplaceAllButASuccessAlsoAfterAFailover(String policy, TaskState end, int running) {
        send("POST", "/v2/apps", ONCE.formatted("v1", "").replace("on-failure", policy), 201);
        settle();

        host.update(tasks("v1").getFirst(), end);
        host.restart();
        settle();

        assertThat(tasks("v1")).hasSize(running);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",'container':{'volumes':[{'containerPath':'data','persistent':{'size':1}}]}"})
    void shouldRunAgainAfterARestartOrAChange(String fields) {
        send("POST", "/v2/apps", ONCE.formatted("v1", fields), 201);
        finish("v1");
        assertThat(host.get("/v2/apps/once?embed=moorage.explain").toString())
                .contains("\"tasksDesired\":0", "1 instance has finished");

        send("POST", "/v2/apps/once/restart", "", 200);
        finish("v1");
        send("PUT", "/v2/apps/once", "{'cmd':'v2'}", 200);
        finish("v2");

        assertThat(host.tasks()).hasSize(3);
    }

    @Test
    void shouldReplaceOnlyTheReplicaThatFailed() {
        send("POST", "/v2/apps", ONCE.formatted("v1", ",'instances':3"), 201);
        settle();
        var first = tasks("v1");

        host.update(first.get(0), TaskState.TASK_FINISHED);
        host.update(first.get(1), TaskState.TASK_FAILED);
        settle();

        assertThat(tasks("v1")).hasSize(2).contains(first.get(2));
    }

    @Test
    void shouldStartADependentAppAfterAnExitBeforeTheFirstCheck() {
        var once = ONCE.formatted("v1", ",'healthChecks':[{'protocol':'COMMAND','command':{'value':'x'}}]");
        send(
                "PUT",
                "/v2/groups",
                "{'apps':[%s,{'id':'/web','cmd':'w','dependencies':['/once']}]}".formatted(once),
                200);
        host.offer();

        host.update(tasks("v1").getFirst(), TaskState.TASK_FINISHED);
        settle();

        assertThat(tasks("v1")).isEmpty();
        assertThat(tasks("w")).hasSize(1);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldNotRepeatTheOldVersionWhileAnUpdateWaitsForADependency() {
        var group = "{'apps':[{'id':'/db','cmd':'%s','cpus':%d},%s]}";
        send("PUT", "/v2/groups", group.formatted("d1", 1, ONCE.formatted("v1", ",'dependencies':['/db']")), 200);
        finish("v1");

        send("PUT", "/v2/groups", group.formatted("d2", 100, ONCE.formatted("v2", ",'dependencies':['/db']")), 200);
        settle();

        assertThat(host.live()).hasSize(1);
        assertThat(tasks("d1")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    void shouldLeaveTheAddressVariablesToTheImageOnRequest(String label, boolean set) {
        send(
                "POST",
                "/v2/apps",
                "{'id':'a','cmd':'a','labels':{'MOORAGE_ADDRESS_VARIABLES':'%s'}}".formatted(label),
                201);
        settle();

        assertThat(host.live().getFirst().info().command().environment().keySet())
                .contains("PORT0")
                .filteredOn(name -> name.matches("HOST|PORTS?"))
                .hasSize(set ? 3 : 0);
    }

    private void finish(String command) {
        settle();
        assertThat(tasks(command)).hasSize(1);
        host.update(tasks(command).getFirst(), TaskState.TASK_FINISHED);
        settle();
        assertThat(tasks(command)).isEmpty();
    }

    private void settle() {
        host.settle(3);
        host.advance(Duration.ofSeconds(10));
        host.settle(3);
    }
}

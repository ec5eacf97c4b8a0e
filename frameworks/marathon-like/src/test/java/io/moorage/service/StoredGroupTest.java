package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredGroupTest extends DeploymentScenario {
    private static String shop(int version, String dbFields) {
        return "{'apps':[{'id':'db','cmd':'db%d'%s}],'groups':[{'id':'front','dependencies':['../db'],'apps':[{'id':'web','cmd':'web%1$d'}]}]}"
                .formatted(version, dbFields);
    }

    private void deploy(String group) {
        send("PUT", "/v2/groups/shop?force=true", group, 200);
        host.settle(8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/db", "../data/db", "/shop/data/db", "data", "/shop/data"})
    void shouldStartAnAppAfterItsDependency(String name) {
        send(
                "PUT",
                "/v2/apps",
                "[{'id':'/shop/web','cmd':'web','dependencies':['%s','/unknown']},{'id':'/shop/data/db','cmd':'db'}]"
                        .formatted(name),
                200);
        host.offer();
        assertThat(tasks("db")).hasSize(1);
        assertThat(tasks("web")).isEmpty();
        host.progress();
        host.restart();
        assertThat(host.get("/v2/deployments").at("/0/currentStep").asInt()).isEqualTo(2);
        host.settle(2);
        assertThat(tasks("web")).hasSize(1);
    }

    @Test
    void shouldKeepADependentOnItsOldVersionUntilItsTurn() {
        deploy(shop(1, ""));
        deploy(shop(2, ",'cpus':1000"));
        host.update(tasks("web1").getFirst(), TaskState.TASK_FAILED);
        send("PUT", "/v2/apps/shop/db?force=true", "{'cpus':999}", 200);
        host.settle(3);
        assertThat(tasks("web1")).hasSize(1);
        assertThat(tasks("web2")).isEmpty();

        deploy(shop(2, ""));
        assertThat(tasks("web2")).hasSize(1);
    }

    @Test
    void shouldRollBackTheWholeGroupWhenOneAppFails() {
        deploy(shop(1, ""));
        var before = host.live();
        deploy(shop(2, ",'cpus':1000,'upgradeStrategy':{'autoRollback':true,'progressDeadlineSeconds':4}"));
        assertThat(host.get("/v2/apps").findValuesAsText("cmd")).containsExactly("db1", "web1");
        assertThat(host.live()).isEqualTo(before);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldRejectACycleBeforeAnythingChanges() {
        deploy(shop(1, ""));
        var before = Map.copyOf(host.committed());
        assertThat(send("PUT", "/v2/apps/shop/db", "{'dependencies':['front/web']}", 422)
                        .toString())
                .contains("/shop/db -> /shop/front/web -> /shop/db");
        send("PUT", "/v2/groups/shop", "{'dependencies':['/shop/front']}", 422);
        send(
                "POST",
                "/v2/deployments",
                "{'groups':[{'id':'g','dependencies':['/b']}],'apps':[{'id':'g/a','cmd':'a'},{'id':'b','cmd':'b','dependencies':['g']}]}",
                422);
        assertThat(host.committed()).isEqualTo(before);
    }

    @Test
    void shouldReturnToAVersionWithItsRemovedAppsAndSettings() {
        deploy(shop(1, ""));
        deploy("{'groups':[{'id':'empty'}]}");
        send("POST", "/v2/apps", "{'id':'/shop/extra','cmd':'extra'}", 201);
        send("POST", "/v2/apps", "{'id':'/other','cmd':'other'}", 201);
        host.restart();
        send("GET", "/v2/groups/shop/empty", "", 200);
        var versions = host.get("/v2/groups/shop/versions");
        assertThat(versions).hasSize(3);
        var first = versions.get(2).asText();
        assertThat(host.get("/v2/groups/shop/versions/" + first).findValuesAsText("cmd"))
                .containsExactly("db1", "web1");

        deploy("{'version':'%s'}".formatted(first));

        assertThat(host.get("/v2/groups/apps").findValuesAsText("cmd")).containsExactly("other", "db1", "web1");
        assertThat(host.get("/v2/groups/shop/front").at("/dependencies/0").asText())
                .isEqualTo("../db");
        send("GET", "/v2/groups/shop/empty", "", 404);
        send("PUT", "/v2/groups/shop", "{'version':'2001-01-01T00:00:00.000Z'}", 404);
    }

    @Test
    void shouldKeepThePreviousVersionOfAQuietGroupWhenTheLogIsFull() {
        deploy(shop(1, ""));
        var many = IntStream.range(0, 700)
                .mapToObj("{'id':'g%d'}"::formatted)
                .collect(Collectors.joining(",", "{'groups':[", "]}"));
        List.of("a", "b", "c").forEach(name -> send("PUT", "/v2/groups/" + name, many, 200));
        deploy(shop(2, ""));
        assertThat(host.committed().keySet())
                .filteredOn(key -> key.startsWith("change:"))
                .hasSize(2 * 701 + 2);

        deploy("{'version':'%s'}"
                .formatted(host.get("/v2/groups/shop/versions").get(1).asText()));
        assertThat(tasks("web1")).hasSize(1);
    }

    @Test
    void shouldEnforceTheRoleOfATopLevelGroup() {
        deploy("{}");
        send("PATCH", "/v2/groups/shop", "{'enforceRole':true}", 200);
        assertThat(send("POST", "/v2/apps", "{'id':'/shop/a/b','cmd':'run'}", 201)
                        .get("role")
                        .asText())
                .isEqualTo("shop");
        send("POST", "/v2/apps", "{'id':'/shop/c','cmd':'run','role':'other'}", 422);
    }

    @Test
    void shouldHideGroupsAndHistoryFromOtherTenants() {
        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));
        var change = send("PUT", "/v2/groups/shop", shop(1, ""), 200);
        host.actAs(Requester.of(List.of(new Role("red")), LaunchPolicy.NONE));

        assertThat(host.get("/v2/groups").get("groups")).isEmpty();
        assertThat(host.get("/v2/groups/versions")).isEmpty();
        send("GET", "/v2/groups/shop/versions/" + change.get("version").asText(), "", 404);
        send("GET", "/v2/history/shop/db", "", 404);
        send(
                "POST",
                "/v2/deployments/%s/pause".formatted(change.get("deploymentId").asText()),
                "",
                404);
        send("PUT", "/v2/groups/shop/front", "{'dependencies':[]}", 403);
        send("DELETE", "/v2/groups/shop", "", 404);
    }

    @Test
    void shouldNotStartADependentThatIsChangedWhileItWaits() {
        deploy(shop(1, ",'cpus':1000"));
        deploy(shop(2, ",'cpus':1000"));
        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldUndoTheWaitingStepsWhenADependencyIsRolledBack() {
        deploy(shop(1, ""));
        var before = host.live();
        deploy(shop(2, ",'cpus':1000"));
        send("POST", "/v2/rollback/shop/db", "", 200);
        host.settle(5);
        assertThat(host.live()).isEqualTo(before);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }
}

package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testkit.SchedulerHost;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Several apps changed by one request: as a group, as a list, or back to what they were. */
class GroupTest {
    private static final String SHOP =
            "{'id':'shop','apps':[{'id':'web','cmd':'run','cpus':0.5,'instances':2}],'groups':[{'id':'data','apps':["
                    + "{'id':'/shop/data/db','cmd':'run','cpus':0.5}]}]}";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 3);

    @BeforeEach
    void addAgent() {
        host.addAgent("a1", 16);
    }

    private JsonNode send(String method, String path, String body, int status) {
        var response = host.request(method, path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(status);
        return response.body().toUtf8().isEmpty() ? null : SchedulerHost.json(response);
    }

    private List<String> apps() {
        var ids = new ArrayList<String>();
        host.get("/v2/apps").get("apps").forEach(app -> ids.add(app.get("id").asText()));
        return ids;
    }

    private int instances(String app) {
        return host.get("/v2/apps" + app).at("/app/instances").asInt();
    }

    @Test
    void shouldMakeAllAppsOfAGroupUnderOneDeployment() {
        // when
        var response = host.request("POST", "/v2/groups", SHOP);
        // then
        assertThat(response.status()).isEqualTo(201);
        assertThat(response.headers()).containsEntry("Location", "/v2/groups/shop");
        var deployment = host.get("/v2/deployments").get(0);
        assertThat(SchedulerHost.json(response).get("deploymentId")).isEqualTo(deployment.get("id"));
        assertThat(deployment.get("affectedApps")).hasSize(2);
        // when
        host.settle(2);
        // then
        assertThat(host.serving("web.shop")).hasSize(2);
        assertThat(host.serving("db.data.shop")).hasSize(1);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldShowTheTreeThatIdsMake() {
        // given
        send("POST", "/v2/groups", SHOP, 201);
        send("POST", "/v2/apps", "{'id':'/shopping','cmd':'run'}", 201);
        // when
        var root = host.get("/v2/groups");
        // then
        assertThat(root.get("id").asText()).isEqualTo("/");
        assertThat(root.at("/apps/0/id").asText()).isEqualTo("/shopping");
        assertThat(root.get("groups")).hasSize(1);
        assertThat(root.at("/groups/0")).isEqualTo(host.get("/v2/groups/shop"));
        assertThat(root.at("/groups/0/id").asText()).isEqualTo("/shop");
        assertThat(root.at("/groups/0/apps/0/id").asText()).isEqualTo("/shop/web");
        assertThat(root.at("/groups/0/groups/0/apps/0/id").asText()).isEqualTo("/shop/data/db");
        assertThat(host.get("/v2/groups/shop?embed=group.apps").has("groups")).isFalse();
        assertThat(send("GET", "/v2/groups/none", "", 404).get("message").asText())
                .isEqualTo("Group '/none' does not exist");
    }

    @Test
    void shouldShowARootWithoutApps() {
        assertThat(host.get("/v2/groups").toString())
                .isEqualTo("{\"id\":\"/\",\"apps\":[],\"groups\":[],\"pods\":[],\"dependencies\":[]}");
    }

    @Test
    void shouldChangeNothingIfOneAppIsRefused() {
        // when
        var refused = send(
                "PUT", "/v2/groups/shop", "{'apps':[{'id':'a','cmd':'run'},{'id':'b','cmd':'run','cpus':-1}]}", 422);
        // then
        assertThat(refused.at("/details/0/path").asText()).isEqualTo("/apps(1)/cpus");
        assertThat(apps()).isEmpty();
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldRemoveWhatAListLeavesOutAndKeepWhereThereIsNone() {
        // given
        send("POST", "/v2/groups", SHOP, 201);
        host.settle(2);
        // when
        send("PUT", "/v2/groups/shop", "{'apps':[{'id':'new','cmd':'run','cpus':0.5}]}", 200);
        host.settle(2);
        // then
        assertThat(apps()).containsExactly("/shop/data/db", "/shop/new");
        assertThat(host.live("web.shop")).isEmpty();
        // when
        send("PUT", "/v2/groups/shop", "{'groups':[]}", 200);
        // then
        assertThat(apps()).containsExactly("/shop/new");
    }

    @Test
    void shouldScaleAllAppsOfAGroupAndSayBeforeWhatItWouldDo() {
        // given
        send("POST", "/v2/groups", SHOP, 201);
        host.settle(2);
        // when
        var plan = send("PUT", "/v2/groups/shop?dryRun=true", "{'scaleBy':1.5}", 200);
        // then
        assertThat(plan.at("/steps/0/actions")).hasSize(2);
        assertThat(plan.at("/steps/0/actions/0/action").asText()).isEqualTo("ScaleApplication");
        assertThat(instances("/shop/web")).isEqualTo(2);
        // when
        send("PUT", "/v2/groups/shop", "{'scaleBy':1.5}", 200);
        // then
        assertThat(instances("/shop/web")).isEqualTo(3);
        assertThat(instances("/shop/data/db")).isEqualTo(2);
        assertThat(send("PUT", "/v2/groups/shop?dryRun=true", "{}", 200).toString())
                .isEqualTo("{\"steps\":[]}");
    }

    @Test
    void shouldDeleteAGroupWithAllBelowAndNothingElse() {
        // given
        send("POST", "/v2/groups", SHOP, 201);
        send("POST", "/v2/apps", "{'id':'/shopping','cmd':'run'}", 201);
        // then
        assertThat(send("DELETE", "/v2/groups/shop", "", 409).get("deployments"))
                .as("it is being deployed")
                .hasSize(1);
        // when
        send("DELETE", "/v2/groups/shop?force=true", "", 200);
        host.settle(2);
        // then
        assertThat(apps()).containsExactly("/shopping");
        assertThat(host.live("web.shop")).isEmpty();
        send("DELETE", "/v2/groups/shop", "", 404);
    }

    @Test
    void shouldRefuseGroupsThatCannotBe() {
        send("POST", "/v2/groups", SHOP, 201);
        send("POST", "/v2/apps", "{'id':'/alone','cmd':'run'}", 201);
        assertThat(send("POST", "/v2/groups", SHOP, 409).get("message").asText())
                .isEqualTo("Group /shop is already created. Use PUT to change this group.");
        assertThat(send("POST", "/v2/groups", "{'id':'/alone'}", 409)
                        .get("message")
                        .asText())
                .isEqualTo("An app with the path /alone already exists.");
        for (var wrong : List.of(
                "{'apps':[{'id':'/else/web','cmd':'run'}]}",
                "{'groups':[{'id':'/else'}]}",
                "{'groups':[{'id':'a/b'}]}",
                "{'apps':[{'id':'a','cmd':'run'},{'id':'a','cmd':'run'}]}",
                "{'id':'UPPER'}",
                "{'groups':[{'id':'a','scaleBy':2}]}",
                "{'groups':[{'id':'a','version':'2026-01-01T00:00:00.000Z'}]}",
                "{'groups':[{'id':'a','enforceRole':true}]}",
                "{'version':'yesterday'}")) {
            send("PUT", "/v2/groups/new", wrong, 422);
        }
        send("PUT", "/v2/groups/new", "{'groups':[{'apps':[]}]}", 400);
        send("PUT", "/v2/groups/new", "[]", 400);
        assertThat(apps()).hasSize(3);
    }

    @Test
    void shouldRefuseToChangeMoreThanOneTurnHolds() {
        // given
        var many = IntStream.range(0, 101)
                .mapToObj("{'id':'a%d','cmd':'run'}"::formatted)
                .collect(Collectors.joining(",", "[", "]"));
        var large = IntStream.range(0, 10)
                .mapToObj(i -> "{'id':'a%d','cmd':'%s'}".formatted(i, "x".repeat(40_000)))
                .collect(Collectors.joining(",", "[", "]"));
        // then
        assertThat(send("PUT", "/v2/apps", many, 422).get("message").asText()).contains("101 services", "100");
        assertThat(send("PUT", "/v2/apps", "[" + "0,".repeat(1000) + "0]", 422)
                        .get("message")
                        .asText())
                .contains("Too many apps in one request: 1001", "1000");
        assertThat(send("PUT", "/v2/apps", large, 422).get("message").asText()).contains("characters");
        assertThat(apps()).isEmpty();
    }

    @Test
    void shouldChangeAListOfApps() {
        // given
        send("POST", "/v2/apps", "{'id':'/a','cmd':'run','cpus':0.5}", 201);
        host.settle(2);
        // when
        send("PATCH", "/v2/apps", "[{'id':'/a','instances':2},{'id':'/b','cmd':'run'}]", 404);
        // then
        assertThat(instances("/a")).isEqualTo(1);
        // when
        send("PUT", "/v2/apps", "[{'id':'/a','instances':2},{'id':'/b','cmd':'run'}]", 200);
        // then
        assertThat(host.get("/v2/deployments")).hasSize(1);
        assertThat(apps()).containsExactly("/a", "/b");
        assertThat(instances("/a")).isEqualTo(2);
        assertThat(send("PUT", "/v2/apps", "[{'id':'/a'},{'id':'/c'}]", 422)
                        .at("/details/0/path")
                        .asText())
                .startsWith("(1)");
    }

    @Test
    void shouldTakeADeploymentBack() {
        // given
        send("POST", "/v2/apps", "{'id':'/a','cmd':'run','cpus':0.5}", 201);
        host.settle(2);
        var task = host.live("a").get(0).info().taskId();
        var id = send("PUT", "/v2/apps", "[{'id':'/a','cmd':'other','cpus':100},{'id':'/b','cmd':'run'}]", 200)
                .get("deploymentId")
                .asText();
        // when
        var back = send("DELETE", "/v2/deployments/" + id, "", 200);
        // then
        assertThat(back.get("deploymentId").asText()).isNotEqualTo(id);
        host.settle(5);
        assertThat(apps()).containsExactly("/a");
        assertThat(host.get("/v2/apps/a").at("/app/cmd").asText()).isEqualTo("run");
        assertThat(host.serving("a"))
                .singleElement()
                .satisfies(now -> assertThat(now.info().taskId()).isEqualTo(task));
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldEndADeploymentAndLeaveItsApps() {
        // given
        send("POST", "/v2/apps", "{'id':'/big','cmd':'run','cpus':1000}", 201);
        var id = host.get("/v2/deployments").at("/0/id").asText();
        // when
        send("DELETE", "/v2/deployments/" + id + "?force=true", "", 202);
        // then
        assertThat(host.get("/v2/deployments")).isEmpty();
        assertThat(apps()).containsExactly("/big");
        assertThat(send("DELETE", "/v2/deployments/" + id, "", 404)
                        .get("message")
                        .asText())
                .isEqualTo("DeploymentPlan %s does not exist".formatted(id));
    }

    @Test
    void shouldRestoreWhatARemovalTookAway() {
        // given
        send("POST", "/v2/apps", "{'id':'/a','cmd':'run','cpus':0.5}", 201);
        host.settle(2);
        var id = send("DELETE", "/v2/apps/a", "", 200).get("deploymentId").asText();
        // when
        send("DELETE", "/v2/deployments/" + id, "", 200);
        host.settle(3);
        // then
        assertThat(host.serving("a")).hasSize(1);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }
}

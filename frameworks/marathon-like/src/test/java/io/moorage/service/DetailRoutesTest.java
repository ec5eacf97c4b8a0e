package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DetailRoutesTest extends DeploymentScenario {
    private static final String PAGE = "/moorage/v1/workloads/service/web?view=page";
    private static final String INSTANCES = "/moorage/v1/workloads/service/web?view=table&table=Instances";
    private static final String APP = "{'id':'web','cmd':'VALUE','cpus':0.1,'instances':3}";
    private static final String POD =
            "{'id':'web','containers':[{'name':'a','exec':{'command':{'shell':'VALUE'}},'resources':{'cpus':1,'mem':32}}]}";

    @ParameterizedTest
    @ValueSource(strings = {APP, POD})
    void shouldRejectAChangeThatIsBasedOnAnOldRevision(String template) {
        create(template);
        var edit = "/v2/definition?force=true&revision="
                + host.get("/v2/definition/web").get("revision").asText();
        host.restart();

        send("POST", "/v2/definition", template, 412);
        assertThat(send("POST", edit + "&dryRun=true", template.replace("VALUE", "dry"), 200)
                        .toString())
                .contains("dry");
        send("POST", edit, template.replace("VALUE", "first"), 200);
        send("POST", edit, template.replace("VALUE", "second"), 412);

        assertThat(host.get("/v2/definition/web").toString()).contains("first");
        var versions = host.get("/v2/history/web?definitions=false").get("versions");
        assertThat(versions.findValues("definition")).isEmpty();
        assertThat(versions.at("/0/changed"))
                .extracting(JsonNode::asText)
                .containsExactly(template.equals(APP) ? "cmd" : "containers");
        assertThat(host.get("/v2/definition/web?version="
                                + versions.at("/1/version").asText())
                        .toString())
                .contains("VALUE");
    }

    @Test
    void shouldKeepResponsesSmallWhileManyInstancesAreReplaced() {
        create(APP.replace(":3", ":200"));
        send("PUT", "/v2/apps/web?force=true", "{'cmd':'v2','upgradeStrategy':{'canaries':2}}", 200);
        host.settle(2);

        var status = host.get("/v2/status/web");

        assertThat(status.at("/outdated/running").asInt()).isEqualTo(200);
        assertThat(status.at("/current/running").asInt()).isEqualTo(2);
        assertThat(status.toString()).hasSizeLessThan(1000);
        assertThat(host.get(PAGE).toString())
                .contains("New instances 2 running", "Old instances 200 running")
                .hasSizeLessThan(5000);
        assertThat(host.get(INSTANCES).get("items")).hasSize(50);
        assertThat(host.get(INSTANCES + "&q=current").get("total").asInt()).isEqualTo(2);
        assertThat(host.get(INSTANCES + "&sort=-Version&limit=3").findValuesAsText("text"))
                .filteredOn(List.of("current", "old")::contains)
                .containsExactly("current", "current", "old");
        send("GET", INSTANCES + "&sort=color", "", 400);
        send("GET", INSTANCES.replace("Instances", "Colors"), "", 404);
    }

    @Test
    void shouldRestartAPod() {
        create(POD);
        var before = tasks("VALUE");

        send("POST", "/v2/pods/web::restart", "", 200);
        host.settle(3);

        assertThat(tasks("VALUE")).hasSize(1).doesNotContainAnyElementsOf(before);
    }

    @Test
    void shouldHideAnotherTenantsApp() {
        create(APP);
        var revision = host.get("/v2/definition/web").get("revision").asText();
        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));

        List.of("/v2/status/web", "/v2/definition/web", PAGE, INSTANCES).forEach(path -> send("GET", path, "", 404));
        send("POST", "/v2/definition?revision=" + revision, APP, 412);
        send("POST", "/v2/definition", APP, 409);
    }

    private void create(String definition) {
        send("POST", "/v2/definition", definition, 201);
        host.settle(12);
    }
}

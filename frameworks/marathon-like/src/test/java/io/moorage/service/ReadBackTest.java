package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testkit.SchedulerHost;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the API returns for forms that occur in existing definitions. */
class ReadBackTest {
    private final SchedulerHost host = new SchedulerHost(new ConfiguredFactory(Map.of()), 1);

    private void submit(String method, String path, String body) {
        var response = host.request(method, path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
    }

    @Test
    void shouldShowSiblingDependenciesAsAbsolutePaths() {
        submit(
                "POST",
                "/v2/groups",
                "{'id':'g','apps':[{'id':'web','cmd':'x','dependencies':['db','./cache','/other','../up']}],"
                        + "'groups':[{'id':'h','dependencies':['web'],'apps':[{'id':'a','cmd':'x'}]}]}");

        assertThat(host.get("/v2/apps/g/web").at("/app/dependencies"))
                .hasToString("[\"/g/db\",\"/g/cache\",\"/other\",\"../up\"]");
        assertThat(host.get("/v2/groups/g/h").get("dependencies")).hasToString("[\"/g/web\"]");
    }

    @Test
    void shouldKeepAVolumesNameWithoutRestartingTheApp() {
        var app = "{'cmd':'x','container':{'volumes':[{'containerPath':'d','mode':'RW','persistent':{'size':1%s}}]}}";
        submit("PUT", "/v2/apps/db", app.formatted(""));
        var configured = host.get("/v2/apps/db")
                .at("/app/versionInfo/lastConfigChangeAt")
                .asText();

        submit("PUT", "/v2/apps/db?force=true", app.formatted(",'name':'data'"));

        var stored = host.get("/v2/apps/db").get("app");
        assertThat(stored.at("/container/volumes/0/persistent/name").asText()).isEqualTo("data");
        assertThat(stored.at("/versionInfo/lastConfigChangeAt").asText())
                .isNotEmpty()
                .isEqualTo(configured);
    }

    @Test
    void shouldIgnoreAVariableWithoutAName() {
        submit("PUT", "/v2/apps/web", "{'cmd':'x','env':{'':'','A':'1'}}");
        submit(
                "POST",
                "/v2/pods",
                "{'id':'p','environment':{'':''},'containers':[{'name':'c','environment':{'':'x'},"
                        + "'resources':{'cpus':1,'mem':32},'exec':{'command':{'shell':'x'}}}]}");

        assertThat(host.get("/v2/apps/web").at("/app/env")).hasToString("{\"A\":\"1\"}");
    }

    @Test
    void shouldSayHowToNameAUserNetwork() {
        var response = host.request("PUT", "/v2/apps/web", "{'container':{'docker':{'image':'i','network':'USER'}}}");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("service.default_network_name");
    }
}

package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plain-text task list and the routes about the leader. */
class LegacyRoutesTest {
    private static final String WEB = "shop_web\t31001\ta.host:31001\t\nshop_web\t31002\ta.host:31002\t\n";

    private final SchedulerHost host =
            new SchedulerHost(new ConfiguredFactory(Map.of("leader", "m1:5050", "leader_url", "https://m1:5050")), 1);

    @BeforeEach
    void deploy() {
        host.addAgent("a", 8);
        host.request("POST", "/v2/apps", "{'id':'shop/web','cmd':'x','requirePorts':true,'ports':[31001,31002]}");
        host.request("POST", "/v2/apps", "{'id':'worker','cmd':'x','portDefinitions':[]}");
        host.settle(2);
    }

    @Test
    void shouldListEndpointsAsText() {
        assertThat(get("/v2/tasks", "text/plain")).isEqualTo(WEB + "worker\t \ta.host\t\n");
        assertThat(get("/v2/apps/shop/web/tasks", "text/plain")).isEqualTo(WEB);
        assertThat(get("/v2/apps/shop/*/tasks", "text/plain")).isEqualTo(WEB);
        assertThat(get("/v2/tasks", "application/json, text/plain, */*")).startsWith("{");

        host.actAs(Requester.of(List.of(new Role("team")), LaunchPolicy.NONE));
        assertThat(get("/v2/tasks", "text/plain")).isEmpty();
    }

    @Test
    void shouldListOnlyRunningInstances() {
        host.request("DELETE", "/v2/apps/shop/web/tasks", "");

        assertThat(get("/v2/apps/shop/web/tasks", "text/plain")).isEqualTo("shop_web\t31001\t\nshop_web\t31002\t\n");
    }

    @Test
    void shouldListUnpublishedPortsOnlyForTheRequestedNetworks() {
        host.request("POST", "/v2/apps", """
                {'id':'db','networks':[{'name':'inner'}],
                 'container':{'docker':{'image':'i'},'portMappings':[{'containerPort':80,'servicePort':9000}]}}""");
        host.settle(2);

        assertThat(get("/v2/apps/db/tasks?containerNetworks=other", "text/plain"))
                .isEqualTo("db\t9000\t\n");
        assertThat(get("/v2/apps/db/tasks?containerNetworks=other,inner", "text/plain"))
                .isEqualTo("db\t9000\t10.0.0.1:80\t\n");
    }

    @Test
    void shouldNameTheLeaderAndExplainThatItCannotStepDown() {
        var response = host.request("DELETE", "/v2/leader", "");

        assertThat(response.status()).isEqualTo(501);
        assertThat(response.body().toUtf8()).contains("'m1:5050'", "Restart that master");
        assertThat(host.request("GET", "/v2/apps", "").headers()).containsEntry("X-Marathon-Leader", "https://m1:5050");
    }

    @Test
    void shouldDescribeMarathonAndTheLeadingMaster() {
        var info = host.get("/v2/info");

        assertThat(info.get("version").asText()).isEqualTo("1.10.26");
        assertThat(info.at("/marathon_config/mesos_leader_ui_url").asText()).isEqualTo("https://m1:5050/");
        assertThat(info.at("/marathon_config/master").asText()).isEqualTo("m1:5050");
        assertThat(info.at("/marathon_config/features/2").asText()).isEqualTo("secrets");
        assertThat(info.get("http_config")).hasToString("{\"http_port\":5050,\"https_port\":5050}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                           | 200 text/plain
            */*                                          | 200 text/plain
            text/html, image/gif, *; q=.2                | 200 text/html
            application/xml, */*;q=0.1                   | 200 text/plain
            text/plain;q=0.5, Application/JSON           | 200 application/json
            */*, application/json                        | 200 application/json
            application/xml                              | 204 none
            text/plain;q=0                               | 204 none
            """)
    void shouldAnswerAPingInATypeThatTheClientAccepts(String accept, String expected) {
        var response = host.requestExactly("GET", "/ping", Map.of("accept", accept), "");

        assertThat(response.status() + " " + response.headers().getOrDefault("Content-Type", "none"))
                .startsWith(expected);
    }

    private String get(String path, String accept) {
        var response = host.requestExactly("GET", path, Map.of("accept", accept), "");
        assertThat(response.status()).isEqualTo(200);
        return response.body().toUtf8();
    }
}

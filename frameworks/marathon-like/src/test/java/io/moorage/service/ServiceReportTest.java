package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the routes of every kind report about a service, for the CLI. */
class ServiceReportTest {
    private static final String KIND = "/moorage/v1/workloads/service";
    private static final String WEB = KIND + "/web";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    ServiceReportTest() {
        host.addAgent("a", 8);
    }

    @Test
    void shouldReportARunningServiceAndPrintMarathonsJsonForScripts() {
        send("POST", "/v2/apps", "{'id': '/web', 'cmd': 'serve', 'cpus': 0.25, 'mem': 64}");

        assertThat(host.get(KIND).at("/workloads/0/columns").toString())
                .contains("\"STATE\":\"running\"", "\"RUNNING\":\"1/1\"", "\"MEMORY\":\"64 MiB\"");
        assertThat(report().at("/rollout/stage").asText()).isEqualTo("SETTLED");
        assertThat(report().at("/rollout/result").asText()).isEqualTo("/web is running: 1 of 1 instance.");
        assertThat(report().path("details").findValuesAsText("text"))
                .contains("serve", "0.25 cpus, 64 MiB per instance");
        assertThat(host.get(KIND + "?view=tasks").at("/tasks/0/workload").asText())
                .isEqualTo("/web");
        assertThat(host.get(KIND + "?view=output&command=ps").at("/output/apps"))
                .isEqualTo(host.get("/v2/apps?embed=moorage.explain").path("apps"));
        assertThat(host.get(KIND + "?view=output&command=tasks").path("output")).isEqualTo(host.get("/v2/tasks"));
        assertThat(host.get(WEB + "?view=output&command=describe")
                        .at("/output/app/tasksRunning")
                        .asInt())
                .isOne();
    }

    @Test
    void shouldReportAServiceThatIsScaledToZeroAsSuspended() {
        send(
                "POST",
                "/v2/apps",
                "{'id': '/web', 'cmd': 'serve', 'autoscale': {'minInstances': 2, 'maxInstances': 3, 'cpuPercent': 50}}");
        send("POST", WEB, "{'count': 0}");

        assertThat(report().at("/rollout/result").asText())
                .contains("/web is suspended", "pauses autoscaling", "'moor scale /web 2'");
        assertThat(report().has("afterRun")).isFalse();
    }

    @Test
    void shouldHoldARolloutAndListItUntilItsCanariesArePromoted() {
        var definition =
                "{'moorage': 1, 'kind': 'service', 'id': 'web', 'command': '%s', 'instances': 2, 'update': {'canaries': 1}}";
        send("PUT", KIND, definition.formatted("one"));
        send("PUT", KIND, definition.formatted("two"));

        assertThat(report().at("/rollout/stage").asText()).isEqualTo("ON_HOLD");
        assertThat(report().at("/rollout/result").asText()).contains("awaiting promotion", "'moor promote /web'");
        assertThat(host.get(KIND + "?view=deployments")
                        .at("/deployments/0/progress")
                        .asText())
                .isEqualTo("1 of 1 canaries available");
    }

    @Test
    void shouldServeRebalancingForServicesButNotForPods() {
        send("POST", "/v2/apps", "{'id': '/web', 'cmd': 'serve'}");

        send("POST", KIND + "?view=rebalance&id=web", "{}");
        send("DELETE", KIND + "?view=rebalance", "");

        assertThat(host.get(KIND + "?view=rebalance")).isEqualTo(host.get("/v2/rebalance"));
        assertThat(host.request("GET", KIND + "?view=rebalance&id=other", "").status())
                .isEqualTo(404);
        assertThat(host.request("GET", "/moorage/v1/workloads/pod?view=rebalance", "")
                        .status())
                .isEqualTo(501);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            http://  | 'healthChecks':[{'protocol':'MESOS_HTTP','portIndex':0}]
            https:// | 'healthChecks':[{'protocol':'MESOS_HTTPS'}],'labels':{'HAPROXY_0_VHOST':'a.test'}
            ``       | 'portDefinitions':[{},{}],'healthChecks':[{'protocol':'MESOS_TCP'},{'protocol':'MESOS_HTTP','portIndex':1}]
            http://  | 'portDefinitions':[{'name':'api'}],'readinessChecks':[{'protocol':'HTTP','portName':'api'}]
            http://  | 'portDefinitions':[{'name':'http'}]
            ``       | 'portDefinitions':[{'name':'postgres'},{'name':'http'}]
            http://  | 'labels':{'HAPROXY_0_VHOST':'a.test'}
            ``       | 'labels':{'HAPROXY_0_VHOST':'a.test','HAPROXY_0_MODE':'tcp'}
            """)
    void shouldShowAUrlOnlyForAPortThatIsKnownToServeHttp(String scheme, String fields) {
        send("POST", "/v2/apps", "{'id': '/web', 'cmd': 'serve', %s}".formatted(fields));

        assertThat(report().path("afterRun").valueStream().map(JsonNode::asText))
                .last()
                .asString()
                .matches(scheme + "[^/:]+:\\d+");
    }

    @Test
    void shouldShowMesosDnsNamesOnlyForAServiceInMarathonsSyntax() {
        send("PUT", KIND, "{'moorage': 1, 'kind': 'service', 'id': 'web', 'command': 'serve', 'port': 80}");
        send("POST", "/v2/apps", "{'id': '/old', 'cmd': 'serve'}");

        assertThat(report().has("dns")).isFalse();
        assertThat(host.get(WEB + "?view=warnings").has("dns")).isFalse();
        assertThat(host.get(WEB + "?view=page").findValuesAsText("dnsName")).containsExactly("");
        assertThat(host.get(KIND + "/old?include=details").at("/dns/id").asText())
                .isEqualTo("/old");
        assertThat(host.get(KIND + "/old?view=page").findValuesAsText("dnsName"))
                .containsExactly("old.marathon.mesos");
    }

    @Test
    void shouldWarnANewIdOfARivalOnlyIfThatHasMesosDnsNames() {
        send("PUT", KIND, "{'moorage': 1, 'kind': 'service', 'id': 'web-shop', 'command': 'serve'}");
        send("POST", "/v2/apps", "{'id': '/old-shop', 'cmd': 'serve'}");

        assertThat(host.get(KIND + "/shop/web?view=warnings&dryRun=true").has("dns"))
                .isFalse();
        assertThat(host.get(KIND + "/shop/old?view=warnings&dryRun=true").has("dns"))
                .isTrue();
    }

    @Test
    void shouldNotPrintAnAddressThatTheFirewallCloses() {
        var protection = Optional.of(new ServiceProtection(List.of(), List.of()));
        host.actAs(Requester.of(
                List.of(new Role("shop")),
                new LaunchPolicy(Map.of(), Optional.empty(), false, List.of(), Map.of(), protection, List.of())));

        send(
                "PUT",
                KIND,
                "{'moorage': 1, 'kind': 'service', 'id': 'web', 'command': 'serve', 'port': 80, 'role': 'shop'}");

        assertThat(report().path("afterRun").valueStream().map(JsonNode::asText))
                .containsExactly("Its ports are protected. Connect with 'moor port-forward /web 8080:PORT0'.");
    }

    @Test
    void shouldNameALockingDeploymentWithoutMarathonsRoutes() {
        send("POST", "/v2/apps", "{'id': '/web', 'cmd': 'serve', 'cpus': 100}");

        var response = host.request("POST", WEB, "{'count': 2}");

        assertThat(response.status()).isEqualTo(409);
        assertThat(response.body().toUtf8())
                .contains("The service is locked by deployment", "\"deployments\"")
                .doesNotContain("App", "/v2/");
    }

    @Test
    void shouldNameTheFormatsSettingWhenAnOldInstanceHoldsThePort() {
        var definition =
                "{'moorage': 1, 'kind': 'service', 'id': 'web', 'command': '%s', 'ports': {'http': {'hostPort': 31005}}, 'health': 'none'}";
        send("PUT", KIND, definition.formatted("one"));
        send("PUT", KIND, definition.formatted("two"));

        assertThat(report().toString())
                .contains("holds port 31005", "set 'update: {keep: 0%}' to stop")
                .doesNotContain("upgradeStrategy");
    }

    private JsonNode report() {
        return host.get(WEB + "?include=rollout&include=details");
    }

    private void send(String method, String path, String body) {
        var response = host.request(method, path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        host.settle(8);
        host.advance(Duration.ofSeconds(15));
        host.settle(8);
    }
}

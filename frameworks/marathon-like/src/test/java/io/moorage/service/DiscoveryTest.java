package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscoveryTest {
    private static final String WEB =
            "{'id':'/shop/web','cmd':'run','cpus':0.1,'labels':{'HAPROXY_0_VHOST':'Shop.test, www.test','a.b':'c'},'portDefinitions':[{'port':10100,'name':'http'},{'port':10101,'name':'metrics'}],'healthChecks':[{'protocol':'MESOS_TCP'}]}";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
    private String cursor = "";
    private TaskId task;

    @BeforeEach
    void start() {
        host.addAgent("a1", 4);
        assertThat(host.request("POST", "/v2/apps", WEB).status()).isEqualTo(201);
        host.offer();
        task = host.live().getFirst().info().taskId();
        health(true);
    }

    @Test
    void shouldListOnlyHealthyInstancesAndOnlyChanges() {
        var port = poll("").at("/services/0/ports/0");
        assertThat(port.path("hosts")).map(JsonNode::asText).containsExactly("shop.test", "www.test");
        assertThat(port.at("/backends/0/port")).isEqualTo(host.get("/v2/tasks").at("/tasks/0/ports/0"));
        assertThat(poll("").path("services")).isEmpty();

        failThreeTimes();
        assertThat(poll("").at("/services/0/tasks")).hasToString("[]");

        host.request("DELETE", "/v2/apps/shop/web", "");
        assertThat(poll("").path("ids")).hasToString("[]");
    }

    @Test
    void shouldKeepAnOldInstancesPortsApartWhenAnUpdateReordersThem() {
        var http = poll("").at("/services/0/ports/0/backends");

        host.request(
                "PUT",
                "/v2/apps/shop/web",
                "{'portDefinitions':[{'port':10101,'name':'metrics'},{'port':10100,'name':'http'}]}");

        assertThat(poll("").at("/services/0/ports/1/backends")).hasSize(1).isEqualTo(http);
    }

    @Test
    void shouldKillOnlyAfterTheProxyReleasesTheInstanceEvenAcrossAFailover() {
        host.request("PUT", "/v2/discovery/proxies/p", "");
        var key = poll("").at("/services/0/ports/0/backends/0/key").asText();
        poll("");

        host.request("PUT", "/v2/apps/shop/web", "{'instances':0}");
        poll("");
        poll(key);
        host.restart();
        host.advance(Duration.ofSeconds(5));
        poll(key);
        poll(key);
        assertThat(host.takeCalls()).noneMatch(SchedulerCall.Kill.class::isInstance);

        poll("");
        assertThat(host.takeCalls()).anyMatch(SchedulerCall.Kill.class::isInstance);
    }

    @Test
    void shouldStopWaitingForASilentProxy() {
        host.request("PUT", "/v2/discovery/proxies/p", "");
        host.request("DELETE", "/v2/apps/shop/web", "");
        host.advance(Duration.ofSeconds(25));
        assertThat(host.takeCalls()).noneMatch(SchedulerCall.Kill.class::isInstance);

        host.advance(Duration.ofSeconds(10));

        assertThat(host.takeCalls()).anyMatch(SchedulerCall.Kill.class::isInstance);
        assertThat(poll("").path("registered").asBoolean()).isFalse();
    }

    @Test
    void shouldHideOtherRolesFromATenantAndNotWaitForItsProxy() {
        actAsTenant(List.of());
        host.request("PUT", "/v2/discovery/proxies/p", "");
        assertThat(poll("all").toString()).doesNotContain("shop");
        assertThat(host.get("/v2/discovery/prometheus")).isEmpty();

        host.actAs(Requester.UNRESTRICTED);
        host.request("DELETE", "/v2/apps/shop/web", "");

        assertThat(host.takeCalls()).anyMatch(SchedulerCall.Kill.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource({"'', false", "blue, false", "'red,blue', false", "red, true", "red/dev, true"})
    void shouldLetOnlyACallerWithAllItsRolesChangeARegistration(String roles, boolean allowed) {
        var owner = Stream.of(roles.split(",", -1))
                .filter(role -> !role.isEmpty())
                .map(Role::new)
                .toList();
        host.actAs(Requester.of(owner, LaunchPolicy.NONE));
        host.request("PUT", "/v2/discovery/proxies/p", "");
        host.restart();
        actAsTenant(List.of());

        assertThat(poll("").path("registered").asBoolean()).isEqualTo(allowed);
        for (var method : List.of("PUT", "DELETE")) {
            assertThat(host.request(method, "/v2/discovery/proxies/p", "{'httpPort':1}")
                            .status())
                    .isEqualTo(allowed ? 204 : 403);
        }
        host.actAs(Requester.UNRESTRICTED);
        assertThat(poll("").path("registered").asBoolean()).isEqualTo(!allowed);
        assertThat(host.get("/v2/discovery/apps/shop/web").has("urls")).isFalse();
    }

    @Test
    void shouldIgnoreTheReportsOfATenantThatRegisteredAnOperatorsIdFirst() {
        actAsTenant(List.of());
        host.request("PUT", "/v2/discovery/proxies/p", "");
        host.actAs(Requester.UNRESTRICTED);
        host.request("PUT", "/v2/discovery/proxies/p", "");
        host.request("DELETE", "/v2/apps/shop/web", "");

        actAsTenant(List.of());
        poll("");
        poll("");

        assertThat(host.takeCalls()).noneMatch(SchedulerCall.Kill.class::isInstance);
    }

    @Test
    void shouldListOnlyTheServicePortsThatAProxyOpens() {
        assertThat(host.get("/v2/discovery/apps/shop/web").path("openPorts")).hasToString("[]");

        host.request("PUT", "/v2/discovery/proxies/p", "{'httpPort':80,'servicePorts':[[1,9],[10101,10101]]}");

        assertThat(host.get("/v2/discovery/apps/shop/web").path("openPorts")).hasToString("[10101]");
    }

    @ParameterizedTest
    @CsvSource({
        "own, a.red.test, 0, 201, /own",
        "own, ared.test, 0, 403, proxy_hosts",
        "own, SHOP.test, 0, 409, host name",
        "own, '', 10100, 409, service port",
        "web-shop, '', 0, 409, DNS name"
    })
    void shouldKeepATenantFromTakingAnotherAddress(String id, String name, int port, int status, String text) {
        actAsTenant(List.of("*.red.test", "shop.test"));

        var response = host.request(
                "POST",
                "/v2/apps",
                "{'id':'%s','cmd':'run','labels':{'HAPROXY_0_VHOST':'%s'},'ports':[%d]}".formatted(id, name, port));

        assertThat(response.body().toUtf8()).contains(text);
        assertThat(response.status()).isEqualTo(status);
    }

    @Test
    void shouldNameTheAppsThatMayShareADnsName() {
        var cut = "/" + "a".repeat(62);
        for (var id : List.of("/web-shop", "/webshop", cut, cut + "b")) {
            host.request("POST", "/v2/apps", "{'id':'%s','cmd':'run'}".formatted(id));
        }

        assertThat(similar("/shop/web").fieldNames()).toIterable().containsExactlyInAnyOrder("/shop/web", "/web-shop");
        assertThat(similar(cut + "c").fieldNames()).toIterable().containsExactlyInAnyOrder(cut, cut + "b");
        assertThat(similar("/other")).isEmpty();
    }

    @Test
    void shouldKeepTheCreationTimeThroughChangesAndRestarts() {
        long created = similar("/shop/web").path("/shop/web").asLong();
        host.advance(Duration.ofSeconds(1));
        host.request("POST", "/v2/apps", "{'id':'/web-shop','cmd':'run'}");
        for (var change : List.of("{'cmd':'other'}", "{'instances':3}")) {
            assertThat(host.request("PUT", "/v2/apps/shop/web?force=true", change)
                            .status())
                    .isEqualTo(200);
        }
        assertThat(host.request("POST", "/v2/apps/shop/web/restart?force=true", "")
                        .status())
                .isEqualTo(200);
        host.restart();

        assertThat(host.get("/v2/discovery/apps/shop/web").path("createdAt").asLong())
                .isPositive()
                .isEqualTo(created)
                .isLessThan(similar("/shop/web").path("/web-shop").asLong());
    }

    private JsonNode similar(String id) {
        return host.get("/v2/discovery/similar" + id).path("createdAt");
    }

    @Test
    void shouldListPrometheusTargetsByPortName() {
        var groups = host.get("/v2/discovery/prometheus?port=metrics");

        assertThat(groups).hasSize(1);
        assertThat(groups.at("/0/targets/0").asText())
                .endsWith(":" + host.get("/v2/tasks").at("/tasks/0/ports/1"));
        assertThat(groups.at("/0/labels/__meta_marathon_app_label_a_b").asText())
                .isEqualTo("c");
        failThreeTimes();
        assertThat(host.get("/v2/discovery/prometheus")).isEmpty();
        assertThat(host.get("/v2/discovery/prometheus?unhealthy=true")).hasSize(2);
    }

    private void actAsTenant(List<String> hosts) {
        var red = new Role("red");
        var rules = new LaunchRules(Optional.empty(), false, true, Map.of("proxy_hosts", hosts));
        host.actAs(Requester.of(List.of(red), new LaunchPolicy(Map.of(red, rules), Optional.empty(), false)));
    }

    private void failThreeTimes() {
        for (int failures = 0; failures < 3; failures++) {
            health(false);
        }
    }

    private void health(boolean healthy) {
        host.update(task, TaskState.TASK_RUNNING, Optional.of(healthy), Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | red | 'portDefinitions':[{'port':0}]                                         | true
            true  | red | 'portDefinitions':[{'port':0}],'labels':{'HAPROXY_0_ENABLED':'true'}   | false
            true  | red | 'portDefinitions':[{'port':0,'protocol':'udp'}]                        | true
            true  | red | 'portDefinitions':[{'port':10500}]                                     | true
            true  | red | 'portDefinitions':[{'port':8080}]                                      | false
            true  | red | 'visibleTo':['blue']                                                   | true
            true  | red | 'visibleTo':['*']                                                      | false
            true  | *   | 'portDefinitions':[{'port':0}]                                         | false
            false | red | 'portDefinitions':[{'port':0}]                                         | false
            """)
    void shouldHideATenantsUnpublishedServiceFromDns(boolean tenant, String role, String fields, boolean hidden) {
        host.actAs(Requester.of(tenant ? List.of(new Role(role)) : List.of(), LaunchPolicy.NONE));
        var created =
                host.request("POST", "/v2/apps", "{'id':'/red/db','cmd':'run','role':'%s',%s}".formatted(role, fields));
        assertThat(created.status()).as(created.body().toUtf8()).isEqualTo(201);

        host.actAs(Requester.UNRESTRICTED);

        assertThat(poll("").path("services"))
                .filteredOn(service -> service.path("id").asText().equals("/red/db"))
                .map(service -> service.path("hiddenFromDns").asBoolean())
                .containsExactly(hidden);
    }

    private JsonNode poll(String busy) {
        var page = host.get("/v2/discovery?proxy=p&cursor=" + cursor + "&busy=" + busy);
        cursor = page.path("cursor").asText();
        return page;
    }
}

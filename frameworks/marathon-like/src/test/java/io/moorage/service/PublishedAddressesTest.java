package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.PublishAddresses;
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
import org.junit.jupiter.params.provider.ValueSource;

class PublishedAddressesTest {
    private static final String POD = """
            {'id':'/pod',%s'containers':[{'name':'c','exec':{'command':{'shell':'run'}},'resources':{'cpus':0.1},
             'endpoints':[{'name':'sql','hostPort':0,'labels':{'VIP_0':'/db:5432'}}]}]}""";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
    private final AgentId agent = host.addAgent("a1", 4);

    private void put(String path, String body) {
        var response = host.request("PUT", path + "?force=true", body);
        assertThat(response.status()).as(response.body().toUtf8()).isLessThan(300);
        host.settle(3);
    }

    private ServiceAddresses service(String name) {
        return Optional.ofNullable(host.addresses().get(name)).orElseThrow();
    }

    private List<ServiceAddresses.Address> addresses(String name) {
        return service(name).ports().getFirst().addresses();
    }

    private List<PublishAddresses> published() {
        return host.takeCalls().stream()
                .filter(PublishAddresses.class::isInstance)
                .map(PublishAddresses.class::cast)
                .toList();
    }

    @Test
    void shouldPublishEveryAppAndOnlyItsHealthyInstances() {
        put("/v2/apps/worker", "{'cmd':'run','instances':0,'portDefinitions':[],'role':'shop'}");
        put("/v2/apps/web", "{'cmd':'run','ports':[0],'healthChecks':[{'protocol':'MESOS_TCP'}]}");
        var task = host.live().getFirst().info().taskId();
        assertThat(service("/worker"))
                .isEqualTo(new ServiceAddresses("/worker", new Role("shop"), List.of(), List.of()));

        host.update(task, TaskState.TASK_RUNNING, Optional.of(true), Optional.empty());
        assertThat(addresses("/web"))
                .extracting(ServiceAddresses.Address::port)
                .containsExactly(host.get("/v2/tasks").at("/tasks/0/ports/0").asInt());
        host.takeCalls();
        for (int failures = 0; failures < 3; failures++) {
            host.update(task, TaskState.TASK_RUNNING, Optional.of(false), Optional.empty());
        }
        assertThat(addresses("/web")).isEmpty();
        assertThat(published()).flatMap(PublishAddresses::changed).containsExactly(service("/web"));

        host.request("DELETE", "/v2/apps/web?force=true", "");
        assertThat(host.addresses()).containsOnlyKeys("/worker");
    }

    @Test
    void shouldOpenTheRoutedPortOfAnOldInstanceWhenAnUpdateReordersPorts() {
        put("/v2/apps/web", "{'cmd':'run','portDefinitions':[{'port':10080},{'port':5432}]}");
        Map<String, String> variables = host.live().getFirst().info().command().environment();

        host.request(
                "PUT", "/v2/apps/web?force=true", "{'cmd':'run','portDefinitions':[{'port':5432},{'port':10080}]}");

        var published = service("/web").ports().getFirst();
        assertThat(published.ingressVariables().stream()
                        .filter(variables::containsKey)
                        .map(variables::get))
                .first()
                .isEqualTo(variables.get("PORT1"))
                .isEqualTo(String.valueOf(published.addresses().getFirst().port()));
    }

    @Test
    void shouldOpenToIngressesOnlyThePortsThatTheUserPublished() {
        put("/v2/apps/web", """
                {'cmd':'run','portDefinitions':[{'port':0},{'port':10080},{'port':0,'name':'www'},{'port':5432},{'port':0},{'port':80}],
                 'labels':{'HAPROXY_2_VHOST':'a.example','HAPROXY_4_ENABLED':'true','HAPROXY_5_ENABLED':'false'}}""");
        put("/v2/pods/pod", POD.formatted("'labels':{'HAPROXY_0_VHOST':'b.example'},"));

        assertThat(service("/web").ports())
                .map(port -> String.join(" ", port.ingressVariables()))
                .containsExactly(
                        "",
                        "",
                        "PORT_WWW MOORAGE_SERVICE_PORT_10001 PORT2",
                        "MOORAGE_SERVICE_PORT_5432 PORT3",
                        "MOORAGE_SERVICE_PORT_10002 PORT4",
                        "");
        assertThat(service("/pod").ports().getFirst().ingressVariables()).startsWith("EP_HOST_SQL");
    }

    @Test
    void shouldShowWhichServicesAreProtectedAndWhoMayScrapeThem() {
        var app = "{'cmd':'run','role':'%s','visibleTo':[%s],'portDefinitions':[{'name':'http'},{'name':'metrics'}]}";
        put("/v2/apps/closed", app.formatted("shop", ""));
        put("/v2/apps/public", app.formatted("shop", "'*'"));
        put("/v2/apps/edge", app.formatted("edge", ""));
        host.live()
                .forEach(task ->
                        host.update(task.info().taskId(), TaskState.TASK_RUNNING, Optional.empty(), Optional.empty()));
        assertThat(host.get("/v2/discovery/apps/closed").has("protection")).isFalse();
        var setting =
                new ServiceProtection(List.of(new Role("edge")), List.of(), List.of(new Role("watch")), List.of());

        host.actAs(Requester.of(
                List.of(),
                new LaunchPolicy(
                        Map.of(), Optional.empty(), false, List.of(), Map.of(), Optional.of(setting), List.of())));

        assertThat(host.get("/v2/discovery/apps/closed").path("protection"))
                .hasToString(
                        "{\"metricsPorts\":[\"metrics\"],\"monitoringRoles\":[\"watch\"],\"monitoringAddresses\":[]}");
        assertThat(host.get("/v2/discovery/prometheus?port=metrics").findValues("labels"))
                .hasSize(3)
                .filteredOn(labels -> labels.has("__meta_marathon_protected"))
                .map(labels -> labels.path("__meta_marathon_app").asText())
                .containsExactly("/closed");
    }

    @Test
    void shouldGiveEachStablePortToOneTcpPort() {
        put("/v2/apps/db", """
                {'networks':[{'mode':'container/bridge'}],'container':{'type':'DOCKER','docker':{'image':'db'},'portMappings':[
                  {'name':'admin','containerPort':5432,'servicePort':10001,'labels':{'VIP_0':'db:99999','VIP_1':'db'}},
                  {'containerPort':53,'protocol':'udp'},
                  {'name':'sql','containerPort':6000,'servicePort':10002,'labels':{'VIP_0':'/db:5432'}}]}}""");
        put("/v2/pods/pod", POD.replace("%s", ""));

        assertThat(service("/db").ports())
                .map(port -> port.name() + port.stablePorts())
                .containsExactly("admin[10001]", "sql[5432, 6000, 10002]");
        assertThat(service("/pod").ports().getFirst().stablePorts()).contains(5432);
        assertThat(addresses("/pod")).hasSize(1);
    }

    @Test
    void shouldKeepInstancesAfterAFailoverUntilTheirAgentIsUnreachable() {
        put("/v2/apps/web", "{'cmd':'run','ports':[0],'instances':2}");
        var before = service("/web");
        host.takeCalls();

        host.restartQuietly();
        host.advance(Duration.ofSeconds(30));

        assertThat(addresses("/web")).hasSize(2);
        assertThat(published()).containsExactly(new PublishAddresses(List.of(before), List.of(), true));
        host.agentDown(agent);
        assertThat(addresses("/web")).isEmpty();
    }

    @Test
    void shouldCombineTheStatusesOfALargeAppButWithdrawWithTheKill() {
        host.request("PUT", "/v2/apps/web", "{'cmd':'run','ports':[0],'instances':120,'cpus':0.01,'mem':1}");
        host.offer();
        host.settle(1);
        host.advance(Duration.ofSeconds(1));
        assertThat(addresses("/web")).hasSize(120);
        assertThat(published()).hasSizeLessThan(10);

        host.request("PUT", "/v2/apps/web?force=true", "{'instances':119}");

        assertThat(host.takeCalls()).anyMatch(SchedulerCall.Kill.class::isInstance);
        assertThat(addresses("/web")).hasSize(119);
    }

    @Test
    void shouldPublishTheApplicationOfAService() {
        put(
                "/moorage/v1/workloads/service",
                "{'moorage':1,'kind':'service','id':'db','command':'run','source':'shop'}");

        assertThat(service("/db").application()).contains("shop");
    }

    @Test
    void shouldChangeVisibilityWithoutARestartAndStoreIt() {
        put("/v2/apps/web", "{'cmd':'run'}");
        put("/v2/pods/pod", POD.replace("%s", ""));
        var tasks = host.live();
        assertThat(host.get("/v2/apps/web").path("app").has("visibleTo")).isFalse();

        put("/v2/apps/web", "{'visibleTo':'*'}");
        put("/v2/pods/pod", POD.replace("%s", "'visibleTo':['billing/eu'],"));
        host.restart();

        assertThat(service("/web").visibleTo()).containsExactly(Role.DEFAULT);
        assertThat(service("/pod").visibleTo()).containsExactly(new Role("billing/eu"));
        assertThat(host.live()).hasSize(2).isEqualTo(tasks);
        put("/v2/apps/web", "{'visibleTo':[]}");
        assertThat(service("/web").visibleTo()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'billing'", "{}"})
    void shouldIgnoreAVisibilityOfAnotherTypeAsRelease02Did(String value) {
        put("/v2/apps/web", "{'cmd':'run','visibleTo':%s}".formatted(value));

        assertThat(service("/web").visibleTo()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"['a b']", "[1]"})
    void shouldRejectAnInvalidVisibility(String value) {
        var app = host.request("PUT", "/v2/apps/web", "{'cmd':'run','visibleTo':%s}".formatted(value));
        var pod = host.request("POST", "/v2/pods", POD.replace("%s", "'visibleTo':%s,".formatted(value)));

        assertThat(List.of(app, pod)).allSatisfy(response -> {
            assertThat(response.status()).isBetween(400, 422);
            assertThat(response.body().toUtf8()).contains("visibleTo");
        });
    }
}

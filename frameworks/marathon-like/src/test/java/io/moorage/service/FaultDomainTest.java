package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.TaskState;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Placement by region and zone. The masters are in the region {@code eu}. */
class FaultDomainTest {
    private final SchedulerHost host = new SchedulerHost(new ConfiguredFactory(Map.of("master_region", "eu")), 1);

    @BeforeEach
    void addAgents() {
        host.addAgent("far", 8, new FaultDomain("us", "us-a"));
        host.addAgent("a1", 8, new FaultDomain("eu", "eu-a"));
        host.addAgent("a2", 8, new FaultDomain("eu", "eu-a"));
        host.addAgent("b1", 8, new FaultDomain("eu", "eu-b"));
    }

    @Test
    void shouldUseARemoteRegionThatAConstraintSelects() {
        deploy("'instances':2,'constraints':[['@region','IS','us']]");

        assertThat(tasks("region")).containsExactly("us", "us");
        assertThat(tasks("zone")).containsExactly("us-a", "us-a");
        assertThat(new ServiceSchedulerFactory().describe().framework().capabilities())
                .contains(FrameworkCapability.REGION_AWARE);
    }

    @Test
    void shouldPublishTheRegionsOfAServiceThatPrefersTheCallersWithoutRestartingIt() {
        var definition = "{'moorage':1,'kind':'service','id':'web','command':'x','port':80,'instances':2,"
                + "'constraints':[['@region','UNIQUE']]";
        assertThat(host.request("PUT", "/moorage/v1/workloads/service", definition + "}")
                        .status())
                .isEqualTo(201);
        host.offer();
        var tasks = host.live().stream().map(task -> task.info().taskId()).toList();
        tasks.forEach(task -> host.update(task, TaskState.TASK_RUNNING, Optional.of(true), Optional.empty()));
        host.settle(3);
        assertThat(host.addresses().get("/web").ports().getFirst().hostsByRegion())
                .isEmpty();

        host.request("PUT", "/moorage/v1/workloads/service", definition + ",'preferRegion':true}");
        host.settle(3);
        host.restart();
        host.settle(3);

        var port = host.addresses().get("/web").ports().getFirst();
        assertThat(port.hostsByRegion())
                .containsOnlyKeys("", "eu", "us")
                .containsEntry("", port.hostsByRegion().get("eu"));
        assertThat(port.addresses())
                .extracting(ServiceAddresses.Address::host)
                .containsExactlyInAnyOrder(
                        port.hostsByRegion().get("eu").getFirst(),
                        port.hostsByRegion().get("us").getFirst());
        assertThat(host.live()).extracting(task -> task.info().taskId()).isEqualTo(tasks);
    }

    @Test
    void shouldKeepOtherAppsInTheLocalRegion() {
        host.addAgent("plain", 8);

        deploy("'instances':8,'constraints':[['@hostname','GROUP_BY']]");

        assertThat(tasks("slaveId")).hasSize(8).containsOnly("a1", "a2", "b1", "plain");
        assertThat(tasks("region")).hasSize(6).containsOnly("eu");
    }

    @Test
    void shouldExplainWhyARemoteAgentIsNotUsed() {
        deploy("'constraints':[['@hostname','IS','far.host']]");

        assertThat(host.live()).isEmpty();
        assertThat(host.get("/v2/apps/web?embed=moorage.explain").toString()).contains("remote region 'us'");
    }

    @Test
    void shouldRememberZonesAcrossARestart() {
        deploy("'instances':1,'constraints':[['@zone','UNIQUE']]");
        host.restart();

        deploy("'instances':4");

        assertThat(tasks("zone")).containsExactlyInAnyOrder("eu-a", "eu-b", "us-a");
    }

    @Test
    void shouldScaleDownEvenlyOverZones() {
        deploy("'instances':6,'constraints':[['@zone','GROUP_BY','3']]");

        deploy("'instances':3");

        assertThat(tasks("zone")).containsExactlyInAnyOrder("eu-a", "eu-b", "us-a");
    }

    @Test
    void shouldPlaceAPodInItsZone() {
        host.request("POST", "/v2/pods", """
                {'id':'p','containers':[{'name':'c','exec':{'command':{'shell':'run'}}}],
                 'scheduling':{'placement':{'constraints':[{'fieldName':'@zone','operator':'IS','value':'eu-b'}]}}}""");
        host.settle(2);

        var instance = host.get("/v2/pods/p::status").at("/instances/0");
        assertThat(instance.path("agentRegion").asText()).isEqualTo("eu");
        assertThat(instance.path("agentZone").asText()).isEqualTo("eu-b");
    }

    private void deploy(String fields) {
        var response = host.request("PUT", "/v2/apps/web?force=true", "{'cmd':'run'," + fields + "}");
        assertThat(response.status()).as(response.body().toUtf8()).isIn(200, 201);
        host.settle(3);
    }

    private List<String> tasks(String field) {
        return host.get("/v2/tasks").findValuesAsText(field);
    }
}

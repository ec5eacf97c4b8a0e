package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.SchedulerEvent.RoutesPublished;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the catalog does with the workloads of other plugins. */
class PublishedRoutesTest {
    private static final FrameworkId PLUGIN = new FrameworkId("sites");
    private static final List<Address> SOMEWHERE = List.of(new Address("10.0.0.1", 80));

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @Test
    void shouldKeepAStoredWorkloadUntilItsPublisherHasSentItsList() {
        publish(Role.DEFAULT, RoutedWorkload.Settings.DEFAULT, SOMEWHERE);
        host.restart();

        host.publishRoutes(new RoutesPublished(List.of(), List.of(), Optional.of(List.of(PLUGIN))));
        assertThat(host.get("/v2/discovery")
                        .at("/services/0/ports/0/backends/0/host")
                        .asText())
                .isEqualTo("10.0.0.1");

        host.publishRoutes(new RoutesPublished(List.of(), List.of(), Optional.of(List.of())));
        assertThat(host.get("/v2/discovery").path("services")).isEmpty();
    }

    @Test
    void shouldOpenAServiceToIngressesOnlyForARouteOfItsOwnRole() {
        host.addAgent("a1", 4);
        host.request("PUT", "/v2/apps/child", "{'cmd': 'run', 'ports': [0], 'role': 'shop'}");
        host.settle(3);
        var addresses = child().addresses();

        publish(new Role("blog"), RoutedWorkload.Settings.DEFAULT, addresses);
        assertThat(child().ingressVariables()).isEmpty();

        publish(new Role("shop"), RoutedWorkload.Settings.DEFAULT, addresses);
        host.restart();
        assertThat(child().ingressVariables()).isNotEmpty();

        host.publishRoutes(new RoutesPublished(List.of(), List.of("site:a"), Optional.empty()));
        assertThat(child().ingressVariables()).isEmpty();
    }

    @Test
    void shouldGiveARestrictedPortOnlyToProxiesThatEnforceItAndListItsCertificate() {
        var settings = new RoutedWorkload.Settings("tls", true, List.of("10.0.0.0/8"), "", false, false, List.of());

        publish(Role.DEFAULT, settings, SOMEWHERE);

        assertThat(host.get("/v2/discovery").at("/services/0/ports")).isEmpty();
        assertThat(host.get("/v2/discovery?addressLists=true")
                        .at("/services/0/ports/0/allowed/0")
                        .asText())
                .isEqualTo("10.0.0.0/8");
        assertThat(host.get("/v2/discovery/certificates")
                        .at("/certificates/0/secret")
                        .asText())
                .isEqualTo("tls");
        assertThat(host.get("/v2/discovery/automatic-hosts").path("hosts")).isEmpty();
    }

    private void publish(Role role, RoutedWorkload.Settings settings, List<Address> to) {
        var port = new RoutedWorkload.Port(List.of(RoutedWorkload.Route.parse("a.example.org", "")), settings, to);
        var workload = new RoutedWorkload("site", "a", role, false, List.of(port), Optional.empty());
        host.publishRoutes(new RoutesPublished(
                List.of(new RoutesPublished.Entry(PLUGIN, workload, List.of())), List.of(), Optional.empty()));
    }

    private ServiceAddresses.Port child() {
        return host.addresses().get("/child").ports().getFirst();
    }
}

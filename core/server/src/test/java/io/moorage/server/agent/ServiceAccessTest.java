package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.link.ToAgent.Protection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceAccessTest {
    private static final Role WATCH = new Role("watch");

    @ParameterizedTest
    @ValueSource(strings = {"PORT_", "EP_HOST_"})
    void shouldAdmitMonitoringToTheMetricsPortsOfAppsAndPodsOnly(String prefix) {
        var ports = Stream.of("http", "metrics", "metrics-sidecar", "metricsadmin", "metrics-added-later", "")
                .map(name -> new ServiceAddresses.Port(name, List.of(), List.of()));
        var service = new ServiceAddresses("/web", new Role("shop"), List.of(), ports.toList());
        var setting = new ServiceProtection(List.of(), List.of(), List.of(WATCH), List.of("10.0.0.9"));
        var members = List.of(
                new Protection.Member(new Role("watch/prometheus"), "7"), new Protection.Member(new Role("blue"), "8"));
        var variables = Map.of(
                prefix + "HTTP", "31000",
                prefix + "METRICS", "31001",
                prefix + "METRICS_SIDECAR", "31002",
                prefix + "METRICSADMIN", "31003");

        var access = new ServiceAccess(new AddressBook())
                .access(new Protection(Optional.of(setting), members, true), service, variables);

        assertThat(access.metricsPorts()).containsExactly(31_001, 31_002);
        assertThat(access.monitoringUsers())
                .containsExactly(7, RoleUser.id(RoleUser.of(WATCH)).orElseThrow());
        assertThat(access.monitoringAddresses()).containsExactly("10.0.0.9");
        assertThat(access.users()).doesNotContainAnyElementsOf(access.monitoringUsers());
    }
}

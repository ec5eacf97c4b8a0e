package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.ImageSettings;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.link.ToAgent.Protection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceAccessTest {
    private static final Role WATCH = new Role("watch");

    @ParameterizedTest
    @CsvSource({"BRIDGE, 1", "BRIDGE, 0", "HOST, 1"})
    void shouldCloseAContainerOfTheDefaultRoleOnlyIfItIsConfined(ContainerInfo.Network network, int ports) {
        var setting = new ServiceProtection(List.of(), List.of("10.0.0.8"));
        var members = List.of(new Protection.Member(Role.DEFAULT, "7"), new Protection.Member(new Role("blue"), "8"));
        var rules = new ServiceAccess(new AddressBook());
        rules.receive(new Protection(Optional.of(setting), members, true));

        var access = rules.of(container(network, ports, true)).orElseThrow();

        assertThat(access.users())
                .containsExactly(7, RoleUser.id(RoleUser.DEFAULT).orElseThrow());
        assertThat(access.ingressAddresses()).containsExactly("10.0.0.8");
        assertThat(rules.of(container(network, ports, false))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"31000, 1", "99999, 0", ", 0"})
    void shouldOpenOnlyARoutedPortOfAnotherKindToIngresses(Integer routed, int open) {
        var rules = new ServiceAccess(new AddressBook());
        rules.receive(
                new Protection(Optional.of(new ServiceProtection(List.of(), List.of("10.0.0.8"))), List.of(), true));
        var settings = TaskSettings.of(ImageSettings.NONE, true).withRoutedPort(Optional.ofNullable(routed));

        var access =
                rules.of(container(ContainerInfo.Network.HOST, 1, settings)).orElseThrow();

        assertThat(access.publishedPorts()).isEqualTo(List.of(31_000).subList(0, open));
    }

    private static ContainerConfig container(ContainerInfo.Network network, int ports, boolean confined) {
        return container(network, ports, TaskSettings.of(ImageSettings.NONE, confined));
    }

    private static ContainerConfig container(ContainerInfo.Network network, int ports, TaskSettings settings) {
        var resources = Resources.of(1, 32, 0);
        var task = TaskInfo.builder(new TaskId("db"), new AgentId("a"))
                .resources(ports == 0 ? resources : resources.with(Resources.PORTS, Value.Ranges.of(31_000, 31_000)))
                .container(Optional.of(new ContainerInfo("db", network, List.of(), List.of(), List.of(), false, false)))
                .settings(settings)
                .build();
        return new ContainerConfig(
                new ContainerId("c"), new FrameworkId("f"), task, "/sandbox", new TreeMap<>(), "token");
    }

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
                .access(new Protection(Optional.of(setting), members, true), service, variables, TaskSettings.NONE);

        assertThat(access.metricsPorts()).containsExactly(31_001, 31_002);
        assertThat(access.monitoringUsers())
                .containsExactly(7, RoleUser.id(RoleUser.of(WATCH)).orElseThrow());
        assertThat(access.monitoringAddresses()).containsExactly("10.0.0.9");
        assertThat(access.users()).doesNotContainAnyElementsOf(access.monitoringUsers());
    }
}

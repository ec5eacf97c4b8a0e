package io.moorage.master.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Network;
import io.moorage.api.ContainerInfo.PortMapping;
import io.moorage.api.DiscoveryInfo;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskPortTest {
    @ParameterizedTest
    @CsvSource({
        "HOST, 31001, 31001, 31001",
        "HOST, web, 31001, 31001",
        "HOST, PORT0, 31001, 31001",
        "HOST, PORT1, 31000, 31000",
        "BRIDGE, 80, 80, 31001",
        "BRIDGE, 31001, 80, 31001",
        "BRIDGE, web, 80, 31001",
        "BRIDGE, admin, 22,",
        "BRIDGE, 5050, 5050,"
    })
    void shouldFindAPortAndUseTheHostOnlyIfItWasAllocated(Network network, String wanted, int port, Integer hostPort) {
        assertThat(TaskPort.find(task(network), wanted)).contains(new TaskPort(port, Optional.ofNullable(hostPort)));
    }

    @ParameterizedTest
    @CsvSource({
        "HOST, 22",
        "HOST, admin",
        "HOST, 31002",
        "HOST, PORT2",
        "HOST, 99999999999",
        "HOST, ''",
        "BRIDGE, 81",
        "BRIDGE, 53"
    })
    void shouldNotFindAPortThatIsNotTheTasks(Network network, String wanted) {
        assertThat(TaskPort.find(task(network), wanted)).isEmpty();
    }

    /** It also declares port 22 and maps port 5050, which were not allocated. */
    private static TaskInfo task(Network network) {
        var mappings = network == Network.HOST
                ? List.<PortMapping>of()
                : List.of(
                        new PortMapping(31_001, 80, "tcp"),
                        new PortMapping(31_000, 53, "udp"),
                        new PortMapping(5_050, 5_050, "tcp"));
        var none = Optional.<String>empty();
        var ports = List.of(declared(31_001, "web"), declared(22, "admin"));
        return TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .name("t")
                .command(CommandInfo.shell("serve", Map.of()))
                .resources(Resources.of(1, 1, 0).with(Resources.PORTS, Value.Ranges.of(31_000, 31_001)))
                .container(
                        Optional.of(new ContainerInfo("image", network, mappings, List.of(), List.of(), false, false)))
                .discovery(Optional.of(new DiscoveryInfo(
                        DiscoveryInfo.Visibility.CLUSTER, none, none, none, none, ports, new TreeMap<>())))
                .build();
    }

    private static DiscoveryInfo.Port declared(int number, String name) {
        return new DiscoveryInfo.Port(number, Optional.of(name), Optional.empty(), Optional.empty(), new TreeMap<>());
    }
}

package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NetworkValidationTest {
    private static final NamedNetwork BLUE = NamedNetwork.of("blue");

    @Test
    void shouldPublishOnlyAllocatedPortsOfNamedNetworks() {
        assertThat(problem(List.of(BLUE), 31000)).isEmpty();
        assertThat(problem(List.of(BLUE), 22)).contains("host port 22");
        assertThat(problem(List.of(), 31000)).contains("need an image or a named network");
    }

    @Test
    void shouldRejectRepeatedAndTooManyNetworks() {
        var many = IntStream.rangeClosed(0, NetworkValidation.NETWORKS_MAX).mapToObj(i -> NamedNetwork.of("n" + i));

        assertThat(problem(many.toList(), 31000)).contains("at most 16");
        assertThat(problem(List.of(BLUE, BLUE), 31000)).contains("only once");
    }

    private static String problem(List<NamedNetwork> networks, int hostPort) {
        var mappings = List.of(new ContainerInfo.PortMapping(hostPort, 80, "tcp"));
        return NetworkValidation.problem(TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                        .resources(Resources.NONE.with(Resources.PORTS, Value.Ranges.of(31000, 31000)))
                        .container(Optional.of(ContainerInfo.process(List.of(), networks, mappings)))
                        .build())
                .orElse("");
    }
}

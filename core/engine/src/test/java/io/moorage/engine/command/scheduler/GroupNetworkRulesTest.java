package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value;
import io.moorage.api.scheduler.SchedulerCall;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupNetworkRulesTest {
    private static final ContainerInfo PROCESS = ContainerInfo.process(List.of(), List.of(), List.of());
    private static final List<NamedNetwork> NAMED = List.of(new NamedNetwork("back", new TreeMap<>()));

    @Test
    void shouldAcceptMembersThatAgree() {
        assertThat(problem(PROCESS, PROCESS)).isEmpty();
        assertThat(problem(bridge(31000), bridge(31001))).isEmpty();
        assertThat(problem(PROCESS.withNetworks(NAMED), PROCESS.withNetworks(NAMED)))
                .isEmpty();
    }

    @Test
    void shouldRejectMembersThatCannotShareANamespace() {
        assertThat(problem(bridge(31000), PROCESS)).contains("BRIDGE and HOST");
        assertThat(problem(bridge(31000).withNetworks(NAMED), PROCESS.withNetworks(NAMED)))
                .contains("an image, or none");
        assertThat(problem(bridge(31000), bridge(31002))).contains("Host port 31002");
    }

    private static ContainerInfo bridge(int hostPort) {
        return new ContainerInfo(
                "image",
                ContainerInfo.Network.BRIDGE,
                List.of(new ContainerInfo.PortMapping(hostPort, 80, "tcp")),
                List.of(),
                List.of(),
                false,
                false);
    }

    private static String problem(ContainerInfo... members) {
        var executor = ExecutorInfo.builtIn(
                new ExecutorId("e"), Resources.NONE.with(Resources.PORTS, Value.Ranges.of(31000, 31001)));
        var tasks = Stream.of(members)
                .map(info -> TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                        .container(Optional.of(info))
                        .build())
                .toList();
        return GroupNetworkRules.problem(new SchedulerCall.LaunchGroup(executor, tasks))
                .orElse("");
    }
}

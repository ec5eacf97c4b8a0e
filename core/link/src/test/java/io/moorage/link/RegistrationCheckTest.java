package io.moorage.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RegistrationCheckTest {
    private static final AgentId AGENT = new AgentId("a");

    /** Of an agent with two cpus, where a task that an operation has reserved so much for runs on. */
    private static Optional<String> problem(double reservedCpus) {
        return problem(
                Resources.of(reservedCpus, 64, 0).reserve(Reservation.dynamic(new Role("web"), Optional.empty())));
    }

    private static Optional<String> problem(Resources held) {
        var task = TaskInfo.process(new TaskId("t"), "t", AGENT, held, CommandInfo.shell("true", Map.of()));
        return RegistrationCheck.problem(new ToMaster.Register(
                Optional.of(AGENT),
                Optional.of(new ClusterId("c")),
                "boot",
                new AgentInfo("host", "127.0.0.1", 1, Resources.of(2, 128, 0), new TreeMap<>(), "test"),
                1,
                Resources.NONE,
                Optional.empty(),
                List.of(new ToMaster.ReportedTask(
                        new FrameworkId("f"),
                        task,
                        TaskState.TASK_RUNNING,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())),
                List.of(),
                Optional.empty()));
    }

    private static Optional<String> problemAdvertising(int count, int length) {
        var names = Capabilities.sorted(IntStream.range(0, count)
                .mapToObj(i -> "x".repeat(length - 3) + (100 + i))
                .toList());
        var info =
                new AgentInfo("host", "127.0.0.1", 1, Resources.NONE, new TreeMap<>(), "test", Optional.empty(), names);
        return RegistrationCheck.problem(new ToMaster.Register(
                Optional.empty(),
                Optional.empty(),
                "boot",
                info,
                1,
                Resources.NONE,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty()));
    }

    @Test
    void shouldAcceptUnknownCapabilitiesUpToTheLimits() {
        assertThat(problemAdvertising(256, 128)).isEmpty();
        assertThat(problemAdvertising(257, 4).orElseThrow()).contains("at most 256 capabilities");
        assertThat(problemAdvertising(1, 129).orElseThrow()).contains("128 characters");
    }

    @Test
    void shouldTakeAnAgentBackWhoseTasksHoldWhatWasReserved() {
        assertThat(problem(1.5)).isEmpty();
    }

    @Test
    void shouldAcceptTasksThatHoldTheResourceOfARemovedPlugin() {
        assertThat(problem(Resources.of(1, 64, 0).with("licenses", Value.Scalar.of(1))))
                .isEmpty();
    }

    @Test
    void shouldRefuseAnAgentWhoseTasksHoldMoreThanItHas() {
        assertThat(problem(2.5).orElseThrow()).contains("task 't' needs cpus:2.5", "of the cpus:2");
    }
}

package io.moorage.agent.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ExitStatus;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExtensionInputsTest {
    private static final Resources SEAT = Resources.NONE.with("seats", Value.Scalar.of(1));

    private final EngineHarness agent = EngineHarness.registered();

    @Test
    void shouldRegisterAgainOnlyWhenResourcesChange() {
        var total = agent.config.info().resources().plus(SEAT);

        assertThat(agent.handle(new AgentInput.ResourcesChanged(total)))
                .anyMatch(AgentOutput.CloseLink.class::isInstance);
        agent.register();

        assertThat(EngineHarness.sent(agent.outputs, ToMaster.Register.class)
                        .getLast()
                        .info()
                        .resources())
                .isEqualTo(total);
        assertThat(agent.handle(new AgentInput.ResourcesChanged(total))).isEmpty();
    }

    @Test
    void shouldRegisterAgainWhenMissingUnitIsUnreserved() {
        agent.say(new ToAgent.Converted(SEAT.reserve(Reservation.dynamic(new Role("web"), Optional.empty()))));

        assertThat(agent.say(new ToAgent.Converted(Resources.NONE))).anyMatch(AgentOutput.CloseLink.class::isInstance);
    }

    @Test
    void shouldReportLimitationOfIsolator() {
        agent.launch(EngineHarness.task("t"));
        var reason = Optional.of(StatusReason.CONTAINER_LIMITATION);

        agent.handle(new AgentInput.Container(new ContainerEvent.Exited(
                agent.container("t"), new ExitStatus.Signalled(9), "Too many files.", reason)));

        assertThat(agent.journal)
                .filteredOn(JournalRecord.StatusQueued.class::isInstance)
                .last()
                .extracting(queued -> ((JournalRecord.StatusQueued) queued).status())
                .extracting(TaskStatus::state, TaskStatus::reason, TaskStatus::message)
                .containsExactly(TaskState.TASK_FAILED, reason, "Too many files.");
    }
}

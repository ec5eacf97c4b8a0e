package io.moorage.engine.command.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Unavailability;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerCall.TaskReference;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovedAgentReconciliationTest {
    private static final Ticket TICKET = new Ticket(7);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");

    @ParameterizedTest
    @CsvSource({
        "mark, TASK_GONE_BY_OPERATOR, was marked gone by an operator",
        "drain, TASK_GONE_BY_OPERATOR, was drained and then marked gone",
        "unregister, TASK_UNKNOWN, unregistered",
        "vanish, TASK_UNKNOWN, was removed because it was unreachable for too long",
        "down, TASK_UNKNOWN, was taken down for maintenance"
    })
    void shouldReportTheCauseAlsoAfterAFailover(String removal, TaskState mesosState, String cause) {
        remove(removal);
        scene.takeOver();
        var reconcile = new Reconcile(List.of(new TaskReference(new TaskId("t1"), Optional.of(agent.id()))));

        assertThat(answerThroughMesosApi(reconcile))
                .extracting(TaskStatus::state, TaskStatus::message)
                .containsExactly(mesosState, "The task's agent %s.".formatted(cause));
        assertThat(scene.framework("web").call(reconcile).statesOf("t1"))
                .containsExactly(TaskState.TASK_GONE_BY_OPERATOR);
    }

    private void remove(String removal) {
        switch (removal) {
            case "mark" -> scene.submit(new Command.MarkAgentGone(TICKET, agent.id()));
            case "drain" ->
                scene.submit(new Command.DrainAgent(TICKET, agent.id(), new DrainConfig(Optional.empty(), true)));
            case "unregister" -> scene.submit(new Command.UnregisterAgent(agent.id(), agent.session()));
            case "vanish" -> {
                agent.closeLink();
                scene.advance(Duration.ofMinutes(10)).advance(Duration.ofDays(30));
            }
            default -> {
                var machines = List.of(MachineId.named("host1"));
                var window = new MaintenanceWindow(machines, new Unavailability(scene.now(), Optional.empty()));
                scene.submit(new Command.UpdateMaintenanceSchedule(TICKET, new MaintenanceSchedule(List.of(window))));
                scene.submit(new Command.StartMaintenance(TICKET, machines));
            }
        }
    }

    private TaskStatus answerThroughMesosApi(Reconcile call) {
        var id = new FrameworkId("mine");
        var stream = new Incarnation(scene.epoch(), 100);
        var info = new FrameworkInfo(
                "mine", "", List.of(Role.DEFAULT), Duration.ZERO, Set.of(FrameworkCapability.PARTITION_AWARE), "", "");
        scene.submit(new Command.SubscribeFramework(stream, Optional.of(id), info, Set.of()));
        scene.submit(new Command.FrameworkBatch(id, stream, Batch.of(call), Map.of(), Optional.empty()));
        return scene.turns().getLast().effects().stream()
                .flatMap(effect ->
                        effect instanceof SendToFramework sent && sent.event() instanceof SchedulerEvent.Update update
                                ? Stream.of(update.status())
                                : Stream.empty())
                .findFirst()
                .orElseThrow();
    }
}

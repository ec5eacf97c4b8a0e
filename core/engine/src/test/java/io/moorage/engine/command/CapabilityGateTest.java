package io.moorage.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.Filters;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Unavailability;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.registry.Registry;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToAgent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Treats released record types as if they needed a capability. */
class CapabilityGateTest {
    private static final Role WEB = new Role("web");
    private static final Ticket TICKET = new Ticket(7);

    private final Set<String> masters = new HashSet<>();

    @Test
    void shouldLaunchATaskOnlyOnAnAgentWithItsCapability() {
        var scene = sceneRequiring(TaskInfo.class);
        var older = scene.agent("older");
        var newer = new FakeAgent(scene, "newer").advertises("future").register();
        var framework = scene.framework("f");

        framework.accept(framework.offerOf(older), task("a", older));
        framework.accept(framework.offerOf(newer), task("b", newer));

        assertThat(framework.statesOf("a")).containsExactly(TaskState.TASK_ERROR);
        assertThat(framework.statuses("a").getFirst().message()).contains("agent 'older'", "[future]");
        assertThat(older.heard(ToAgent.Launch.class)).isEmpty();
        assertThat(newer.heard(ToAgent.Launch.class)).hasSize(1);
    }

    @Test
    void shouldRejectADurableChangeUntilEveryMasterHasItsCapability() {
        var scene = sceneRequiring(DurableChange.RoleWeightSet.class);
        var command = new Command.SetWeights(TICKET, Map.of(WEB, 2.0));

        scene.submit(command);
        assertThat(scene.answers())
                .last()
                .isInstanceOfSatisfying(
                        Effect.Refuse.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(RefusalCode.OPERATOR_UPGRADE_REQUIRED));
        assertThat(scene.registry().image().decided().roles()).isEmpty();

        masters.add("future");
        scene.submit(command);
        assertThat(scene.answers()).containsOnlyOnce(new Effect.Confirm(TICKET));
        assertThat(scene.registry().image().decided().roles()).containsKey(WEB);
    }

    @Test
    void shouldFailTheTasksOfAnAcceptThatCannotBeStored() {
        var scene = sceneRequiring(DurableChange.ResourcesConverted.class);
        var agent = scene.agent("host");
        var framework = new FakeFramework(scene, "f").in("web").subscribe();
        var offer = framework.offerOf(agent);
        var reserve = new ResourceOperation.Reserve(
                Optional.empty(), Resources.of(1, 0, 0).reserve(Reservation.dynamic(WEB, Optional.empty())));

        framework.call(new SchedulerCall.Accept(
                List.of(offer.id()),
                List.of(
                        new SchedulerCall.Convert(Optional.empty(), reserve),
                        new SchedulerCall.Launch(List.of(task("a", agent)))),
                Filters.DEFAULT));

        assertThat(framework.statesOf("a")).containsExactly(TaskState.TASK_DROPPED);
        assertThat(framework.statuses("a").getFirst().message()).contains("not every master");
        assertThat(agent.heard(ToAgent.Launch.class)).isEmpty();
        assertThat(agent.converted()).isEqualTo(Resources.NONE);
        assertThat(scene.turns().stream().flatMap(turn -> turn.changes().stream()))
                .contains(new LiveChange.OfferEnded(offer.id(), Optional.empty()));
    }

    @Test
    void shouldRejectAChangeThatExceedsARegistryCommand() {
        var scene = new Scene();
        var agent = scene.agent("host");
        var framework = new FakeFramework(scene, "f").in("web").subscribe();
        var labels = new TreeMap<>(Map.of("note", "x".repeat(Registry.COMMAND_BYTES_MAX)));
        var reservation = new Reservation(Reservation.Type.DYNAMIC, WEB, Optional.empty(), labels);

        framework.convert(
                framework.offerOf(agent),
                new ResourceOperation.Reserve(
                        Optional.empty(), Resources.of(1, 0, 0).reserve(reservation)));

        assertThat(framework.operationStatuses().getFirst().message()).contains("its registry record would have");
        assertThat(agent.converted()).isEqualTo(Resources.NONE);
    }

    @Test
    void shouldRejectAnOperatorsChangeThatExceedsARegistryCommand() {
        var scene = new Scene();
        var machines = IntStream.range(0, MaintenanceSchedule.MACHINES_MAX)
                .mapToObj(i -> new MachineId(Optional.of("\u00e9".repeat(240) + i), Optional.empty()))
                .toList();
        var window = new MaintenanceWindow(machines, new Unavailability(Scene.BEGIN, Optional.empty()));

        scene.submit(new Command.UpdateMaintenanceSchedule(TICKET, new MaintenanceSchedule(List.of(window))));

        assertThat(scene.answers()).last().isInstanceOfSatisfying(Effect.Refuse.class, refusal -> {
            assertThat(refusal.code()).isEqualTo(RefusalCode.CALLER_INVALID);
            assertThat(refusal.sentence()).contains("its registry record would have");
        });
    }

    private Scene sceneRequiring(Class<?> type) {
        return new Scene()
                .gatedBy(new CapabilityGate(
                        value -> type.isInstance(value) ? Set.of("future") : Set.of(), () -> masters));
    }

    private static TaskInfo task(String id, FakeAgent agent) {
        return TaskInfo.process(
                new TaskId(id), id, agent.id(), Resources.of(1, 32, 0), CommandInfo.shell("true", Map.of()));
    }
}

package io.moorage.workload.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.OperationId;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Deliveries;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.offer.Agents;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.state.StateStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersistentVolumesTest {
    private static final Role ROLE = new Role("team/db");
    private static final VolumeRequest DATA = request(new VolumeSpec("data", 100));
    private static final Resources AGENT = Resources.of(4, 1024, 1000);

    private final Turn turn = Deliveries.turn();
    private final PersistentVolumes volumes = new PersistentVolumes("f", new StateStore(Map.of()), new RoleUse());
    private Resources total = AGENT;

    @ParameterizedTest
    @ValueSource(strings = {"*", "team", "team/db"})
    void shouldReuseAndDestroyAVolumeUnderAnyStaticReservation(String owner) {
        var configured = owner.equals("*") ? AGENT : AGENT.reserve(Reservation.fixed(new Role(owner)));
        total = configured;

        var first = launch(DATA, 3).persistentVolumes();
        assertThat(first.special()).hasSize(1);
        assertThat(launch(DATA, 4).persistentVolumes()).isEqualTo(first);
        volumes.destroy("db");
        cleanUp(volumes);

        assertThat(total).isEqualTo(configured);
        assertThat(volumes.readyRoles()).isEmpty();
    }

    @Test
    void shouldKeepOtherTasksOffTheReservationUntilOnlyTheDataIsKept() {
        var data = launch(DATA, 3).persistentVolumes();
        cleanUp(volumes);
        assertThat(DATA.claim().usable(total)).isEqualTo(Resources.of(1, 1024, 900));

        volumes.keep("db");
        cleanUp(volumes);
        cleanUp(volumes);

        assertThat(total.converted()).isEqualTo(data);
        assertThat(volumes.readyRoles()).isEmpty();
    }

    @Test
    void shouldNeverDestroyAVolumeWithoutARecord() {
        var reserved = launch(DATA, 3);

        cleanUp(new PersistentVolumes("other", new StateStore(Map.of()), new RoleUse()));
        assertThat(total.converted()).isEqualTo(reserved);
        cleanUp(new PersistentVolumes("f", new StateStore(Map.of()), new RoleUse()));
        assertThat(total.converted()).isEqualTo(reserved.persistentVolumes());
    }

    @Test
    void shouldAskAgainForTheResultOfACreationAndUnbindIfItFailed() {
        volumes.attach(turn, DATA, Agents.agent(offer("a")), Agents.task("t", "a", 1, "run"));
        assertThat(verdict(DATA, "b")).contains("are on agent 'a.host' (a)");

        volumes.on(turn, new SchedulerEvent.Subscribed(new FrameworkId("f")));
        var asked = (SchedulerCall.ReconcileOperations) turn.toBatch().calls().getFirst();
        report(asked.operations().getFirst().operationId(), OperationState.OPERATION_RECOVERING);

        assertThat(verdict(DATA, "b")).isEmpty();
    }

    @Test
    void shouldNotStartEmptyWhenTheAgentIsGoneOrTheVolumesDiffer() {
        launch(DATA, 1);
        assertThat(verdict(request(new VolumeSpec("data", 200)), "a")).contains("another role, size or path");

        volumes.on(turn, new SchedulerEvent.AgentRecovered(new AgentId("a"), AgentFate.GONE));

        assertThat(verdict(DATA, "b")).contains("marked gone");
        volumes.destroy("db");
        assertThat(verdict(DATA, "b")).isEmpty();
    }

    @Test
    void shouldKeepTheVolumesOfAnAgentThatIsDownForMaintenance() {
        launch(DATA, 1);

        volumes.on(
                turn,
                new SchedulerEvent.Update(new TaskStatus(
                        new TaskId("db"),
                        TaskState.TASK_GONE_BY_OPERATOR,
                        StatusSource.MASTER,
                        Optional.empty(),
                        "",
                        Optional.of(new AgentId("a")),
                        turn.now(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())));

        assertThat(volumes.find("db").orElseThrow().state()).isNotEqualTo(VolumeBinding.State.LOST);
    }

    @Test
    void shouldTakeTheSmallestSuitableMountDiskWhole() {
        Map.of("/ssd1", 50, "/ssd2", 900, "/ssd3", 300, "/hdd", 200)
                .forEach((root, size) -> total = total.with(Resource.of(
                        Resources.DISK,
                        Scalar.of(size),
                        ResourceKind.of(Disk.of(Disk.Source.of(Disk.Source.Type.MOUNT, root))))));

        assertThat(verdict(mount(250), "a")).contains("no suitable MOUNT disk");
        assertThat(launch(mount(1000), 1).persistentVolumes().toString())
                .contains("/ssd3")
                .endsWith(":300");
    }

    private static VolumeRequest mount(int sizeMax) {
        var ssd = new Constraint("path", Constraint.Operator.LIKE, Optional.of("/ssd.*"), false);
        return request(new VolumeSpec(
                "data", 100, VolumeSpec.DiskType.MOUNT, Optional.of(sizeMax), Optional.empty(), List.of(ssd)));
    }

    private static VolumeRequest request(VolumeSpec volume) {
        return new VolumeRequest("db", RoleClaim.of(ROLE), List.of(volume), false);
    }

    private Offer offer(String agent) {
        return Agents.in(ROLE, Agents.offer("o", agent, total, Map.of()));
    }

    private String verdict(VolumeRequest request, String agent) {
        return new OfferMatcher<>(volumes.<VolumeRequest>deciders((work, offer) -> Optional.of(work), List.of()))
                .match(request, Agents.agent(offer(agent)))
                .verdict()
                .sentence();
    }

    private Resources launch(VolumeRequest request, double cpus) {
        var offer = Agents.agent(offer("a"));
        offer.launch(volumes.attach(turn, request, offer, Agents.task("t", "a", cpus, "run")), request.claim());
        apply(offer.operations());
        return offer.launches().getFirst().resources();
    }

    private void cleanUp(PersistentVolumes owner) {
        var cleanup = Deliveries.turn();
        owner.cleanUp(cleanup, List.of(offer("a")));
        cleanup.toBatch().calls().forEach(call -> apply(((Accept) call).operations()));
    }

    private void apply(List<SchedulerCall.Operation> operations) {
        for (var operation : operations) {
            if (operation instanceof Convert convert) {
                assertThat(convert.change().problem(total)).isEmpty();
                total = total.apply(convert.change());
                convert.operationId().ifPresent(id -> report(id, OperationState.OPERATION_FINISHED));
            }
        }
    }

    private void report(OperationId id, OperationState state) {
        volumes.on(
                turn,
                new SchedulerEvent.UpdateOperationStatus(
                        new OperationStatus(id, state, "", Resources.NONE, Optional.empty())));
    }
}

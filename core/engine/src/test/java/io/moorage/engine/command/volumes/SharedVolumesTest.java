package io.moorage.engine.command.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Disk;
import io.moorage.api.Disk.Source;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceOperation;
import io.moorage.api.ResourceOperation.Create;
import io.moorage.api.ResourceOperation.Destroy;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Volumes that several have at once, and disks that one has alone. */
class SharedVolumesTest {
    private static final Role WEB = new Role("web");
    private static final Reservation RESERVATION = Reservation.dynamic(WEB, Optional.empty());
    private static final Resources RESERVED = Resources.of(0, 0, 100).reserve(RESERVATION);
    private static final Resource VOLUME = volume("data", 60, Optional.empty(), true);
    private static final Resources VOLUMES = Resources.of(List.of(VOLUME));

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private final FakeFramework one = able("one").subscribe();

    private FakeFramework able(String name) {
        return new FakeFramework(scene, name).in("web").capableOf(FrameworkCapability.SHARED_RESOURCES);
    }

    private static Resource volume(String id, int mib, Optional<Source> source, boolean shared) {
        var disk = new Disk(
                Optional.of(new Disk.Persistence(id, Optional.empty())),
                Optional.of(new Disk.Volume("data", Disk.Volume.Mode.RW)),
                source);
        return Resource.of(
                Resources.DISK,
                Scalar.of(mib),
                ResourceKind.reserved(RESERVATION).on(Optional.of(disk), shared));
    }

    private TaskInfo task(String id) {
        return NewTask.named(id)
                .on(agent.id())
                .with(Resources.of(0.5, 64, 0).plus(VOLUMES))
                .build();
    }

    private void create() {
        one.convert(one.offerOf(agent), new Reserve(RESERVED), new Create(VOLUMES));
    }

    @Test
    void shouldGiveOneVolumeToSeveralTasksOfSeveralFrameworks() {
        // given
        create();

        // when
        one.accept(one.offerOf(agent), task("a"), task("b"));
        one.decline(one.offerOf(agent), Duration.ofDays(1));
        var two = able("two").subscribe();
        two.accept(two.offerOf(agent), task("c"));

        // then
        assertThat(scene.live(agent.id()).used().shared().special())
                .singleElement()
                .satisfies(volume -> assertThat(volume.count()).isEqualTo(3));
        assertThat(scene.live(agent.id()).unused().persistentVolumes()).isEqualTo(VOLUMES);
    }

    @Test
    void shouldDestroyItOnlyWhenNoTaskUsesIt() {
        // given
        create();
        one.accept(one.offerOf(agent), task("a"));
        one.forgetHeard();

        // when
        one.convert(one.offerOf(agent), new Destroy(VOLUMES));
        agent.says(one.id(), task("a").taskId(), TaskState.TASK_FINISHED);
        one.convert(one.offerOf(agent), new Destroy(VOLUMES));

        // then
        assertThat(one.operationStatuses())
                .extracting(OperationStatus::message)
                .containsExactly(
                        "Cannot destroy 'disk(reservations: [(DYNAMIC,web)])[data:data]<SHARED>:60': the volume is in use by tasks. Wait for them to finish.",
                        "");
        assertThat(agent.converted()).isEqualTo(RESERVED);
    }

    @Test
    void shouldRescindOffersOfAVolumeThatIsNoMore() {
        // given
        create();
        one.accept(
                one.offerOf(agent),
                NewTask.named("x").on(agent.id()).with(Resources.of(1, 64, 0)).build());
        var own = one.offerOf(agent);
        agent.has(agent.resources().plus(Resources.of(1, 128, 0)));
        var two = able("two").subscribe();
        one.accept(
                own,
                NewTask.named("y").on(agent.id()).with(Resources.of(1, 64, 0)).build());

        // when
        scene.submit(new Command.ConvertResources(new Ticket(1), agent.id(), new Destroy(VOLUMES)));

        // then
        assertThat(scene.answers()).last().isInstanceOfAny(Effect.Confirm.class, Effect.Note.class);
        assertThat(agent.converted()).isEqualTo(RESERVED);
        assertThat(two.offers())
                .allSatisfy(offer ->
                        assertThat(offer.resources().persistentVolumes()).isEqualTo(Resources.NONE));
    }

    @Test
    void shouldNotOfferItToWhoDoesNotKnowOfSharedVolumes() {
        // given
        create();
        one.stop();

        // when
        var other = new FakeFramework(scene, "other").in("web").subscribe();

        // then
        assertThat(other.offerOf(agent).resources().persistentVolumes()).isEqualTo(Resources.NONE);
        assertThat(other.offerOf(agent).resources().reserved(WEB).flattened().units(Resources.DISK))
                .isEqualTo(40);
        refused(
                other,
                new Create(Resources.of(List.of(volume("more", 10, Optional.empty(), true)))),
                "framework 'other' does not have the SHARED_RESOURCES capability");
    }

    @Test
    void shouldMakeOneVolumeOfAWholeMount() {
        // given
        var mount = Source.of(Source.Type.MOUNT, "/mnt/a");
        var disk = Resource.of(Resources.DISK, Scalar.of(500), ResourceKind.of(Disk.of(mount)));
        var big = new FakeAgent(scene, "big")
                .has(Resources.of(1, 64, 0).with(disk))
                .register();
        var reserved = Resources.NONE.with(disk).reserve(RESERVATION);

        // when, then
        one.convert(one.offerOf(big), new Reserve(reserved));
        one.forgetHeard();
        one.convert(one.offerOf(big), new Create(Resources.of(List.of(volume("v", 100, Optional.of(mount), false)))));
        assertThat(one.operationStatuses())
                .singleElement()
                .satisfies(status ->
                        assertThat(status.message()).contains("the disk cannot be divided. Set the size to 500 MiB."));
        scene.advance(Filters.DEFAULT.refuse());
        var whole = Resources.of(List.of(volume("v", 500, Optional.of(mount), false)));
        one.convert(one.offerOf(big), new Create(whole));
        assertThat(big.converted()).isEqualTo(whole);
    }

    @Test
    void shouldMakeNoVolumeWhereThereAreNoFiles() {
        // given
        var block = Source.of(Source.Type.BLOCK, "/dev/a");
        var disk = Resource.of(Resources.DISK, Scalar.of(500), ResourceKind.of(Disk.of(block)));
        var big = new FakeAgent(scene, "big")
                .has(Resources.of(1, 64, 0).with(disk))
                .register();
        one.convert(one.offerOf(big), new Reserve(Resources.NONE.with(disk).reserve(RESERVATION)));

        // when
        one.forgetHeard();
        one.convert(one.offerOf(big), new Create(Resources.of(List.of(volume("v", 500, Optional.of(block), false)))));

        // then
        assertThat(one.operationStatuses())
                .singleElement()
                .satisfies(status -> assertThat(status.message()).contains("a BLOCK or RAW disk has no file system"));
    }

    private void refused(FakeFramework framework, ResourceOperation operation, String sentence) {
        framework.convert(framework.offerOf(agent), operation);
        assertThat(framework.operationStatuses()).singleElement().satisfies(status -> {
            assertThat(status.state()).isEqualTo(OperationState.OPERATION_ERROR);
            assertThat(status.message()).contains(sentence);
        });
    }
}

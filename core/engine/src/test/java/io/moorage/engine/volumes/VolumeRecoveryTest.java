package io.moorage.engine.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Role;
import io.moorage.api.Unavailability;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.scene.CborChanges;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.link.ToAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.NamedVolume.State;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSnapshot;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeRecoveryTest extends VolumeScene {
    private static final Duration LEASE = Duration.ofMinutes(1);

    private static VolumeMount data(Duration lease, boolean emptyIfLost) {
        return mount("data", 100)
                .with(new VolumeSettings(Duration.ofDays(1), 3, Duration.ofSeconds(5), "", "", lease, emptyIfLost));
    }

    private void markGone() {
        markGone(one);
    }

    @Test
    void shouldBringUpTheNewestIntactSnapshotAndSayItsAge() {
        run(one, mount("data", 100));
        var intact = snapshot(one, "data");
        ask(new VolumeChange.Verified(
                volume("data").id(), Set.of(), Set.of(snapshot(one, "data")), "a pack is missing"));
        assertThat(recover("data")).contains("--force");
        one.closeLink();
        scene.advance(Duration.ofMinutes(30));
        assertThat(volume("data").generation()).isEqualTo(1);
        markGone();
        assertThat(volume("data").holder()).contains(two.id());
        assertThat(volume("data").source())
                .contains(new VolumeSource.Snapshot(volume("data").id(), intact));
        assertThat(event("data", Kind.RECOVERED)).contains("30 min old");
    }

    @Test
    void shouldRecoverTheVolumesOfOneTaskFromOneFreeze() {
        run(one, mount("data", 100), mount("log", 100));
        var common = snapshot(one, "data");
        finishSnapshot(one, "log", "");
        snapshot(one, "data");
        markGone();
        assertThat(volume("data").source())
                .contains(new VolumeSource.Snapshot(volume("data").id(), common));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRecoverByItselfOnlyFromOneFreeze(boolean common) {
        var data = data(LEASE, false);
        run(one, data, mount("log", 100).with(data.settings().orElseThrow()));
        snapshot(one, "data");
        finishSnapshot(one, "log", common ? "" : "the store is full");
        if (!common) {
            snapshot(one, "log");
            finishSnapshot(one, "data", "the store is full");
        }

        one.closeLink();
        scene.advance(Duration.ofMinutes(10));

        assertThat(volume("data").holder()).contains((common ? two : one).id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStartEmptyOnlyIfAskedAndAllowCleaningUp(boolean asked) {
        run(one, data(Duration.ZERO, asked));
        markGone();
        assertThat(volume("data").state()).isEqualTo(asked ? State.UNPLACED : State.LOST);
        assertThat(ask(new VolumeChange.Destroy(SHOP, "data", allNames()))).isEmpty();
    }

    @Test
    void shouldWaitForADiskThatWasNotMounted() {
        run(one, data(LEASE, true));
        disk(one).clear();
        join(one);
        scene.advance(Duration.ofMinutes(5));
        assertThat(volume("data").state()).isEqualTo(State.LOST);
        holds(one, "data");
        assertThat(volume("data").state()).isEqualTo(State.READY);
    }

    @Test
    void shouldHoldTheReplacementUntilTheLeaseHasExpiredDespiteAClockStep() {
        run(one, data(LEASE, false));
        snapshot(one, "data");
        one.closeLink();
        recover("data");
        scene.passWithoutALeader(Duration.ofDays(1)).takeOver();
        holds(join(two), "data");
        scene.advance(LEASE);
        assertThat(volume("data").state()).isEqualTo(State.RESTORING);
        scene.advance(Duration.ofSeconds(15));
        assertThat(volume("data").state()).isEqualTo(State.READY);
    }

    @Test
    void shouldNotRecoverByItselfRightAfterTheMastersWereCutOff() {
        run(one, data(LEASE, false));
        snapshot(one, "data");
        one.closeLink();
        two.closeLink();
        scene.advance(Duration.ofMinutes(10));
        join(two);
        scene.advance(Duration.ofSeconds(50));
        assertThat(volume("data").holder()).contains(one.id());
        scene.advance(Duration.ofSeconds(20));
        assertThat(volume("data").holder()).contains(two.id());
    }

    @Test
    void shouldRetryFailedSnapshotsAndReportLatenessOnce() {
        run(one, mount("data", 100));
        ask(new VolumeChange.StoreAvailable());
        scene.advance(VolumeSnapshots.FIRST_DELAY);
        finishSnapshot(one, "data", "the store is full");
        assertThat(volume("data").snapshotRequest()).isEmpty();
        scene.advance(Duration.ofHours(2));
        assertThat(volume("data").snapshotRequest()).isPresent();
        assertThat(volume("data").events())
                .extracting(NamedVolume.Event::kind)
                .containsExactly(Kind.SNAPSHOT_FAILED, Kind.SNAPSHOT_LATE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/env.shop.staging"})
    void shouldCloneOnlyWithinTheRoleAndKeepTheSnapshotMeanwhile(String environment) {
        run(one, mount("data", 100));
        var source = new VolumeSource.Snapshot(volume("data").id(), snapshot(one, "data"));
        assertThat(ask(new VolumeChange.Create(
                        new Role("other" + environment),
                        "copy",
                        100,
                        VolumeSettings.DEFAULT,
                        source,
                        Optional.empty())))
                .contains("no such snapshot");
        var role = new Role(SHOP.value() + environment);
        ask(new VolumeChange.Create(role, "copy", 100, VolumeSettings.DEFAULT, source, Optional.empty()));
        var expired = snapshot(one, "data");
        ask(new VolumeChange.ForgetSnapshots(
                source.volumeId(), Set.of(source.snapshotId(), expired, snapshot(one, "data"))));
        assertThat(volume("data").snapshots())
                .hasSize(2)
                .first()
                .extracting(VolumeSnapshot::id)
                .isEqualTo(source.snapshotId());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldResumeAboveTheHighestGenerationAfterARestoreOfTheMasters(boolean fromStore) {
        create(one, "data", 100);
        snapshot(one, "data");
        var backup =
                BackupCommands.of(scene.state(), scene.now(), new CborChanges()).toList();
        move("data");
        completeMove(one, two, "data");
        var latest = volume("data");
        scene.advance(Duration.ofSeconds(1)).replaceRegistry(ClusterLineage.successor(CLUSTER, scene.now()), backup);
        join(one);
        assertThat(volume("data").state()).isEqualTo(State.RESTORING);
        if (!fromStore) {
            join(two).closeLink();
        }
        ask(new VolumeChange.Confirm(latest.id(), Optional.of(latest).filter(any -> fromStore)));
        scene.submit(new Command.ConfirmRestore(TICKET, RestoreHold.confirmationCode(scene.state())));
        assertThat(volume("data").holder()).contains(two.id());
        assertThat(recover("data")).isEmpty();
        assertThat(volume("data").generation()).isEqualTo(3);
    }

    @Test
    void shouldNotRollBackAVolumeDuringPlannedMaintenance() {
        run(one, data(LEASE, false));
        snapshot(one, "data");
        var machines = List.of(new MachineId(Optional.of("one"), Optional.empty()));
        scene.submit(new Command.UpdateMaintenanceSchedule(
                TICKET,
                new MaintenanceSchedule(
                        List.of(new MaintenanceWindow(machines, new Unavailability(scene.now(), Optional.empty()))))));
        scene.submit(new Command.StartMaintenance(TICKET, machines));
        scene.advance(Duration.ofMinutes(5));
        assertThat(volume("data").holder()).contains(one.id());
        assertThat(recover("data")).isEmpty();
    }

    @Test
    void shouldAwaitTheLeaseOfAHolderThatIsLostDuringARecoveryInPlace() {
        run(one, data(LEASE, false));
        snapshot(one, "data");
        ask(new VolumeChange.Recover(SHOP, "data", Optional.empty(), Optional.empty(), true));
        markGone();
        holds(two, "data");
        assertThat(volume("data").state()).isEqualTo(State.RESTORING);
        scene.advance(LEASE.multipliedBy(2));
        assertThat(volume("data").state()).isEqualTo(State.READY);
    }

    /** Returns a volume that is newer than the backup, after a launch that would have created it again. */
    private NamedVolume launchAfterARestoreWithoutHolderAndStore() {
        var backup =
                BackupCommands.of(scene.state(), scene.now(), new CborChanges()).toList();
        create(one, "data", 100);
        var original = volume("data");
        scene.advance(Duration.ofSeconds(1)).replaceRegistry(ClusterLineage.successor(CLUSTER, scene.now()), backup);
        join(two);
        confirmRestore();
        framework.subscribe();

        assertThat(tryLaunch(two, mount("data", 100))).contains("TASK_DROPPED", "look for it in the store");
        assertThat(volume("data").state()).isEqualTo(State.RESTORING);
        return original;
    }

    @Test
    void shouldWaitForTheStoreInsteadOfRecreatingAVolumeAfterARestore() {
        var original = launchAfterARestoreWithoutHolderAndStore();

        ask(new VolumeChange.Confirm(original.id(), Optional.of(original)));

        assertThat(scene.state().decided().volumes().of(SHOP)).containsOnlyKeys("data");
        assertThat(volume("data").id()).isEqualTo(original.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCreateAVolumeAfterARestoreOnceTheStoreOrAPersonAgrees(boolean byStore) {
        launchAfterARestoreWithoutHolderAndStore();

        ask(
                byStore
                        ? new VolumeChange.Confirm(volume("data").id(), Optional.empty())
                        : new VolumeChange.Create(
                                SHOP, "data", 100, VolumeSettings.DEFAULT, new VolumeSource.Empty(), Optional.empty()));
        scene.advance(Duration.ofSeconds(6));

        assertThat(tryLaunch(two, mount("data", 100))).isEmpty();
    }

    private void restoreMasters() {
        var backup =
                BackupCommands.of(scene.state(), scene.now(), new CborChanges()).toList();
        scene.advance(Duration.ofSeconds(1)).replaceRegistry(ClusterLineage.successor(CLUSTER, scene.now()), backup);
        join(two);
        ask(new VolumeChange.Confirm(volume("data").id(), Optional.empty()));
    }

    private void confirmRestore() {
        scene.submit(new Command.ConfirmRestore(TICKET, RestoreHold.confirmationCode(scene.state())));
    }

    @Test
    void shouldNotRelyOnALeaseFromABackup() {
        run(one, data(LEASE, false));
        snapshot(one, "data");
        restoreMasters();
        confirmRestore();
        scene.advance(Duration.ofMinutes(3));
        assertThat(volume("data").holder()).contains(one.id());
        join(one).closeLink();
        scene.advance(Duration.ofMinutes(3));
        assertThat(volume("data").holder()).contains(two.id());
    }

    @Test
    void shouldRecoverATasksVolumesOnlyOnceAllAreComparedWithTheStore() {
        run(one, mount("data", 100), mount("log", 100));
        snapshot(one, "data");
        finishSnapshot(one, "log", "");
        restoreMasters();
        confirmRestore();
        markGone();
        assertThat(recover("data")).contains("not yet compared");
        ask(new VolumeChange.Confirm(volume("log").id(), Optional.empty()));
        assertThat(volume("log").holder()).contains(two.id());
    }

    @Test
    void shouldIgnoreAnAgentsInvalidRecordAfterARestore() {
        create(one, "data", 100);
        restoreMasters();
        var invalid = volume("data")
                .edit()
                .fencedUntil(Optional.of(scene.now()))
                .enforcedLease(Duration.ofSeconds(Long.MAX_VALUE))
                .build();
        disk(one)
                .put(
                        "data",
                        new VolumeCopy(
                                invalid,
                                2,
                                VolumeCopy.State.CURRENT,
                                scene.now(),
                                1,
                                false,
                                Duration.ZERO,
                                "",
                                Optional.empty(),
                                Optional.empty()));
        join(one);
        assertThat(volume("data").generation()).isEqualTo(1);
    }

    @Test
    void shouldRecoverFromOneFreezeAfterADiskWasReplaced() {
        run(one, mount("data", 100), mount("log", 100));
        var common = snapshot(one, "data");
        finishSnapshot(one, "log", "");
        snapshot(one, "data");
        disk(one).clear();
        join(one);
        recover("data");
        assertThat(volume("data").source())
                .contains(new VolumeSource.Snapshot(volume("data").id(), common));
        assertThat(volume("log").state()).isEqualTo(State.RESTORING);
    }

    @Test
    void shouldRecoverOnAChosenAgentIfTheWorkloadWasPinnedToTheLostOne() {
        run(one, pinnedTo("one"));
        snapshot(one, "data");
        markGone();
        assertThat(event("data", Kind.RESTORE_FAILED)).contains("constraints", "--to AGENT");
        assertThat(ask(new VolumeChange.Recover(SHOP, "data", Optional.empty(), Optional.of(two.id()), false)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNameAKeptCopyThatIsNewerThanTheSnapshot(boolean newer) {
        create(two, "data", 100);
        snapshot(two, "data");
        move("data");
        completeMove(two, one, "data");
        if (!newer) {
            snapshot(one, "data");
        }
        markGone();
        assertThat(event("data", Kind.RECOVERED)
                        .contains("--copy-on " + two.id().value()))
                .isEqualTo(newer);
    }

    @Test
    void shouldReportALateSnapshotAfterASlowOne() {
        run(
                one,
                mount("data", 100)
                        .with(new VolumeSettings(Duration.ofHours(3), 3, Duration.ZERO, "", "", Duration.ZERO, false)));
        ask(new VolumeChange.StoreAvailable());
        scene.advance(VolumeSnapshots.FIRST_DELAY);
        scene.advance(Duration.ofHours(2));
        finishSnapshot(one, "data", "");
        scene.advance(Duration.ofHours(3));
        assertThat(volume("data").events())
                .extracting(NamedVolume.Event::kind)
                .containsExactly(Kind.SNAPSHOT_LATE, Kind.SNAPSHOT_LATE);
    }

    private void recoverByLease() {
        run(one, data(LEASE, false));
        snapshot(one, "data");
        one.closeLink();
        scene.advance(LEASE.multipliedBy(2));
        assertThat(volume("data").holder()).contains(two.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGoBackToAHostThatReturnsBeforeATaskWrites(boolean restored) {
        recoverByLease();
        if (restored) {
            holds(two, "data");
        }
        scene.takeOver();
        join(two);

        join(one.losesTasks());

        assertThat(volume("data").holder()).contains(one.id());
        assertThat(volume("data").source()).contains(new VolumeSource.KeptCopy(1));
        assertThat(event("data", Kind.RECOVERED)).contains("resumes with all its writes");
    }

    @Test
    void shouldStayOnTheRecoveredCopyOnceATaskWrites() {
        recoverByLease();
        holds(two, "data");
        assertThat(tryLaunch(two, data(LEASE, false))).isEmpty();

        join(one.losesTasks());

        assertThat(volume("data").holder()).contains(two.id());
    }

    @Test
    void shouldNotGoBackFromASnapshotThatAPersonChose() {
        run(one, mount("data", 100));
        var chosen = new VolumeSource.Snapshot(volume("data").id(), snapshot(one, "data"));
        one.closeLink();
        ask(new VolumeChange.Recover(SHOP, "data", Optional.of(chosen), Optional.empty(), true, allNames()));

        join(one.losesTasks());

        assertThat(volume("data").source()).contains(chosen);
    }

    @Test
    void shouldGoOnToTheNextSnapshotIfOneIsDamagedAndWaitAfterTheLast() {
        run(one, mount("data", 100));
        var id = volume("data").id();
        var older = snapshot(one, "data");
        var newer = snapshot(one, "data");
        one.closeLink();
        recover("data");
        assertThat(volume("data").source()).contains(new VolumeSource.Snapshot(id, newer));

        ask(new VolumeChange.Verified(id, Set.of(older), Set.of(newer), "it is missing"));
        assertThat(volume("data").source()).contains(new VolumeSource.Snapshot(id, older));
        assertThat(volume("data").holder()).contains(two.id());
        assertThat(event("data", Kind.RECOVERED))
                .startsWith("Snapshot %.8s is damaged. Volume 'data' recovers from snapshot %.8s of"
                        .formatted(newer, older));

        ask(new VolumeChange.Verified(id, Set.of(), Set.of(older), "it is missing"));
        assertThat(event("data", Kind.LOST)).contains("all its snapshots are damaged");

        join(one.losesTasks());
        assertThat(volume("data").source()).contains(new VolumeSource.KeptCopy(1));
    }

    @Test
    void shouldStayOnTheChosenAgentAfterADamagedSnapshot() {
        var three = join(new FakeAgent(scene, "three"));
        run(one, mount("data", 100));
        var id = volume("data").id();
        var older = snapshot(one, "data");
        var newer = snapshot(one, "data");
        one.closeLink();
        ask(new VolumeChange.Recover(SHOP, "data", Optional.empty(), Optional.of(three.id()), false, allNames()));

        ask(new VolumeChange.Verified(id, Set.of(older), Set.of(newer), "it is missing"));

        assertThat(volume("data").source()).contains(new VolumeSource.Snapshot(id, older));
        assertThat(volume("data").holder()).contains(three.id());
        holds(three, "data");
        assertThat(volume("data").state()).isEqualTo(State.READY);
    }

    @Test
    void shouldDeleteARestoredCopyThatNoTaskHasUsed() {
        recoverByLease();
        holds(two, "data");
        join(one.losesTasks());
        var copy = disk(two).get("data");

        disk(two)
                .put(
                        "data",
                        new VolumeCopy(
                                copy.volume(),
                                copy.generation(),
                                VolumeCopy.State.KEPT,
                                copy.since(),
                                1,
                                false,
                                Duration.ZERO,
                                "",
                                Optional.empty(),
                                Optional.empty()));
        report(two);

        assertThat(two.heard(ToAgent.DeleteVolumeCopy.class))
                .containsExactly(new ToAgent.DeleteVolumeCopy(volume("data").id(), 2));
    }
}

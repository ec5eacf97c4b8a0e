package io.moorage.engine.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.api.volume.DataLoss;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.link.ToAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The guards of requests that give up data, and the addresses of destroyed volumes and kept copies. */
class GivingUpDataTest extends VolumeScene {
    private List<DataLoss> lastLosses() {
        return scene.answers().getLast() instanceof Effect.Refuse refusal ? refusal.losses() : List.of();
    }

    private Set<String> lastNames() {
        return lastLosses().stream().map(DataLoss::name).collect(Collectors.toSet());
    }

    private boolean isGone(FakeAgent agent) {
        return scene.state().decided().agent(agent.id()).orElseThrow().gone();
    }

    private void keeps(FakeAgent agent, NamedVolume volume, long generation) {
        disk(agent)
                .put(
                        volume.id() + generation,
                        new VolumeCopy(
                                volume.forAgent(),
                                generation,
                                VolumeCopy.State.KEPT,
                                scene.now(),
                                1,
                                false,
                                Duration.ZERO,
                                "",
                                Optional.empty(),
                                Optional.empty()));
        report(agent);
    }

    private String destroyed(String name) {
        create(one, name, 100);
        var volume = volume(name);
        assertThat(ask(new VolumeChange.Destroy(SHOP, name))).isEmpty();
        disk(one).remove(name);
        keeps(one, volume, 1);
        scene.advance(Duration.ofSeconds(1));
        return volume.id();
    }

    /** Leaves generation 1 on the first agent, and the current one on the second. */
    private NamedVolume diverged() {
        create(one, "data", 100);
        snapshot(one, "data");
        var first = volume("data");
        ask(new VolumeChange.Recover(SHOP, "data", Optional.empty(), Optional.of(two.id()), true));
        holds(two, "data");
        disk(one).clear();
        keeps(one, first, 1);
        return first;
    }

    private VolumeChange takeCopy(Role role, String name, NamedVolume from) {
        return new VolumeChange.Create(
                role,
                name,
                100,
                VolumeSettings.DEFAULT,
                new VolumeSource.KeptCopy(1, Optional.of(from.id())),
                Optional.of(one.id()));
    }

    @Test
    void shouldRestoreEachDestroyedVolumeOfANameBesideTheNewOne() {
        var original = destroyed("data");
        var second = destroyed("data");
        assertThat(ask(new VolumeChange.Undestroy(SHOP, "data"))).contains(original, second);
        create(one, "data", 100);

        assertThat(ask(new VolumeChange.Undestroy(SHOP, "data", Optional.of(original))))
                .contains(original + " --as NAME");
        assertThat(ask(new VolumeChange.Undestroy(new Role("other"), "old", Optional.of(original))))
                .contains("no such volume");
        assertThat(ask(new VolumeChange.Undestroy(SHOP, "old", Optional.of(original))))
                .isEmpty();

        assertThat(volume("old").id()).isEqualTo(original);
        assertThat(volume("old").source()).contains(new VolumeSource.KeptCopy(1));
        assertThat(volume("data").id()).isNotIn(original, second);
    }

    @Test
    void shouldDeleteOnlyTheDestroyedVolumeThatIsNamed() {
        var first = destroyed("data");
        var second = destroyed("data");
        create(one, "data", 100);

        assertThat(ask(new VolumeChange.Delete(SHOP, "data", volume("data").id())))
                .contains("not destroyed");
        assertThat(ask(new VolumeChange.Delete(SHOP, "data", second))).isEmpty();

        assertThat(one.heard(ToAgent.DeleteVolumeCopy.class)).containsExactly(new ToAgent.DeleteVolumeCopy(second, 1));
        assertThat(ask(new VolumeChange.Undestroy(SHOP, "b", Optional.of(second))))
                .contains("no such volume");
        assertThat(ask(new VolumeChange.Undestroy(SHOP, "a", Optional.of(first))))
                .isEmpty();
    }

    @Test
    void shouldGiveAKeptCopyToOneNewVolumeOfItsRole() {
        var first = diverged();

        assertThat(ask(takeCopy(new Role("other"), "old", first))).contains("no such copy");
        assertThat(ask(takeCopy(SHOP, "old", first))).isEmpty();

        assertThat(volume("old").state()).isEqualTo(NamedVolume.State.RESTORING);
        assertThat(ask(takeCopy(SHOP, "again", first))).contains("being restored");
        assertThat(ask(new VolumeChange.DeleteCopy(SHOP, "data", first.id(), one.id(), 1)))
                .contains("being restored");
        disk(one).clear();
        holds(one, "old");
        assertThat(volume("old").state()).isEqualTo(NamedVolume.State.READY);
        assertThat(volume("data").holder()).contains(two.id());
    }

    @Test
    void shouldDeleteAKeptCopyButNeverTheCurrentOne() {
        var first = diverged();

        assertThat(ask(new VolumeChange.DeleteCopy(SHOP, "data", first.id(), two.id(), 2)))
                .contains("no such copy");
        assertThat(ask(new VolumeChange.DeleteCopy(SHOP, "data", first.id(), one.id(), 1)))
                .isEmpty();

        assertThat(one.heard(ToAgent.DeleteVolumeCopy.class))
                .containsExactly(new ToAgent.DeleteVolumeCopy(first.id(), 1));
        assertThat(ask(new VolumeChange.Recover(
                        SHOP, "data", Optional.of(new VolumeSource.KeptCopy(1)), Optional.of(one.id()), true)))
                .contains("no such copy");
    }

    @Test
    void shouldNameTheReplacedCopyAndNotTheSourceOfAnEarlierMove() {
        create(one, "data", 100);
        snapshot(one, "data");
        move("data");
        completeMove(one, two, "data");

        ask(new VolumeChange.Recover(SHOP, "data", Optional.empty(), Optional.empty(), true));

        assertThat(event("data", NamedVolume.Event.Kind.RECOVERED))
                .contains("recover data --role shop --copy-on %s --generation 2 --force"
                        .formatted(two.id().value()));
    }

    @Test
    void shouldDestroyAVolumeOnlyIfItsKeptCopyIsNamed() {
        diverged();

        assertThat(ask(new VolumeChange.Destroy(SHOP, "data"))).contains("gives up");

        assertThat(lastLosses())
                .singleElement()
                .extracting(DataLoss::description)
                .asString()
                .contains("generation 1 on agent 'one'");
        assertThat(ask(new VolumeChange.Destroy(SHOP, "data", lastNames()))).isEmpty();
    }

    @Test
    void shouldRecoverFromADisconnectedAgentOnlyIfEveryVolumeIsNamed() {
        run(one, mount("data", 100), mount("log", 100));
        snapshot(one, "data");
        finishSnapshot(one, "log", "");
        one.closeLink();

        ask(new VolumeChange.Recover(SHOP, "data", Optional.empty(), Optional.empty(), true, Set.of("shop/data")));

        assertThat(lastNames()).containsExactlyInAnyOrder("shop/data", "shop/log");
        assertThat(volume("data").generation()).isOne();
        assertThat(recover("data")).isEmpty();
    }

    @Test
    void shouldRefuseToMarkAnAgentGoneForAVolumeThatAppearedAfterTheRefusal() {
        create(one, "data", 100);
        snapshot(one, "data");
        scene.submit(new Command.MarkAgentGone(TICKET, one.id(), Optional.of(Set.of())));
        assertThat(lastLosses())
                .singleElement()
                .extracting(DataLoss::description)
                .asString()
                .contains("since snapshot", "0 s old");
        var confirmed = lastNames();
        create(one, "new", 100);

        scene.submit(new Command.MarkAgentGone(TICKET, one.id(), Optional.of(confirmed)));

        assertThat(isGone(one)).isFalse();
        assertThat(lastNames()).containsExactlyInAnyOrder("shop/data", "shop/new");
        markGone(one);
        assertThat(isGone(one)).isTrue();
    }

    @Test
    void shouldOnlyCountTheLossesOfRolesThatTheCallerMayNotView() {
        create(one, "payroll", 100);
        scene.submit(new Command.MarkAgentGone(TICKET, one.id(), Optional.of(Set.of()), Optional.of(Set.of(SHOP))));
        assertThat(lastNames()).containsExactly("shop/payroll");

        scene.submit(new Command.MarkAgentGone(TICKET, one.id(), Optional.of(Set.of()), Optional.of(Set.of())));

        assertThat(lastNames()).containsExactly("hidden:1");
        assertThat(lastLosses().toString()).doesNotContain("payroll", "shop");
        assertThat(isGone(one)).isFalse();
        scene.submit(new Command.MarkAgentGone(TICKET, one.id(), Optional.of(lastNames()), Optional.of(Set.of())));
        assertThat(isGone(one)).isTrue();
    }

    @Test
    void shouldMarkAnAgentWithoutDataGoneAtOnce() {
        scene.submit(new Command.MarkAgentGone(TICKET, one.id(), Optional.of(Set.of())));

        assertThat(isGone(one)).isTrue();
    }

    @Test
    void shouldGuardADrainThatEndsWithTheLossOfAKeptCopy() {
        diverged();
        var config = new DrainConfig(Optional.empty(), true);

        scene.submit(new Command.DrainAgent(
                TICKET, one.id(), config, Duration.ZERO, Optional.of(Set.of()), Optional.empty()));

        assertThat(lastLosses()).hasSize(1);
        assertThat(isGone(one)).isFalse();
        scene.submit(new Command.DrainAgent(
                TICKET, one.id(), config, Duration.ZERO, Optional.of(lastNames()), Optional.empty()));
        assertThat(isGone(one)).isTrue();
    }

    @Test
    void shouldWaitForADecisionAfterMesosCallToMarkAnAgentGone() {
        run(one, mount("data", 100));
        snapshot(one, "data");

        scene.submit(new Command.MarkAgentGone(TICKET, one.id()));
        scene.advance(Duration.ofMinutes(1));

        assertThat(isGone(one)).isTrue();
        assertThat(volume("data").state()).isEqualTo(NamedVolume.State.LOST);
        assertThat(volume("data").generation()).isOne();
    }

    private static NamedVolume persistent(int number) {
        return NamedVolume.create(
                        "%032x".formatted(number), SHOP, "db_0.x.0", Instant.EPOCH, 64, VolumeSettings.DEFAULT)
                .edit()
                .destroyedAt(Optional.of(Instant.EPOCH))
                .build();
    }

    @Test
    void shouldListTheDataOfADestroyedPersistentVolumeForADayFromItsReport() {
        var told = persistent(1);
        keeps(one, told, 1);
        scene.advance(Duration.ofMinutes(1));

        assertThat(ask(new VolumeChange.Undestroy(SHOP, "back", Optional.of(told.id()))))
                .isEmpty();

        assertThat(volume("back").holder()).contains(one.id());
        assertThat(volume("back").source()).contains(new VolumeSource.KeptCopy(1));
    }

    @Test
    void shouldLeaveATeamRoomForNamedVolumes() {
        for (int i = 0; i <= RetainedVolumes.RECORDED_PER_TEAM_MAX; i++) {
            disk(one)
                    .put(
                            "p" + i,
                            new VolumeCopy(
                                    persistent(i),
                                    1,
                                    VolumeCopy.State.KEPT,
                                    scene.now(),
                                    1,
                                    false,
                                    Duration.ZERO,
                                    "",
                                    Optional.empty(),
                                    Optional.empty()));
        }
        report(one);

        assertThat(scene.state().decided().volumes().all()).hasSize(RetainedVolumes.RECORDED_PER_TEAM_MAX);
    }
}

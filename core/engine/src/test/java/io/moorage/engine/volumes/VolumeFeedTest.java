package io.moorage.engine.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent.VolumesChanged;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.link.volume.VolumeSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeFeedTest extends VolumeScene {
    private FakeFramework follower(String role) {
        return new FakeFramework(scene, "follower")
                .in(role)
                .labelled(ClusterVolume.LABEL, "true")
                .subscribe();
    }

    private static ClusterVolume latest(FakeFramework follower) {
        return follower.heard(VolumesChanged.class).getLast().volumes().getFirst();
    }

    @Test
    void shouldSendOnlyTheVolumesOfItsRolesToAFrameworkThatOptedIn() {
        var follower = follower("other");
        create(one, "orders", 10);
        assertThat(follower.heard(VolumesChanged.class)).isEmpty();
        assertThat(framework.heard(VolumesChanged.class)).isEmpty();

        follower.in("shop").update();
        assertThat(latest(follower).name()).isEqualTo("orders");

        follower.in("other").update();
        assertThat(follower.heard(VolumesChanged.class).getLast().removed())
                .containsExactly(volume("orders").id());
    }

    @Test
    void shouldSendTheOutlineOfAnUnclaimedVolumeInTheRoleStateful() {
        assertThat(ask(new VolumeChange.Create(
                        new Role("stateful"),
                        "db--data-0",
                        10,
                        VolumeSettings.DEFAULT,
                        new VolumeSource.Empty(),
                        Optional.of(one.id()))))
                .isEmpty();

        assertThat(latest(follower("other")).name()).isEqualTo("db--data-0");
    }

    @Test
    void shouldFollowTheHolder() {
        var follower = follower("shop");
        create(one, "orders", 10);
        move("orders");
        completeMove(one, two, "orders");
        assertThat(latest(follower).state()).isEqualTo(ClusterVolume.State.READY);
        assertThat(latest(follower).holder()).contains(new ClusterVolume.Holder(two.id(), "two", true));
        assertThat(latest(follower).events())
                .extracting(ClusterVolume.Event::kind)
                .contains("MOVED");

        two.closeLink();
        assertThat(latest(follower).holder()).contains(new ClusterVolume.Holder(two.id(), "two", false));
    }

    @Test
    void shouldSplitALongListAndReportADestroyedVolume() {
        for (int i = 0; i <= VolumesChanged.VOLUMES_MAX; i++) {
            create(one, "v" + i, 1);
        }
        var follower = follower("shop");
        assertThat(follower.heard(VolumesChanged.class))
                .extracting(event -> event.volumes().size())
                .containsExactly(VolumesChanged.VOLUMES_MAX, 1);

        var id = volume("v0").id();
        ask(new VolumeChange.Destroy(SHOP, "v0"));
        assertThat(follower.heard(VolumesChanged.class).getLast().removed()).containsExactly(id);
    }

    @Test
    void shouldSendOnlyTheClaimsOfAnotherRolesVolume() {
        create(one, "orders", 10);
        var early = follower("other");
        claim("service:db", "orders", VolumeClaim.Access.WRITE, Optional.empty());

        assertThat(latest(early).writers().claims()).map(VolumeClaim::workload).containsExactly("service:db");
        assertThat(latest(early).holder()).isEmpty();

        framework.call(new SchedulerCall.ClaimVolumes(true, List.of(), List.of()));
        assertThat(early.heard(VolumesChanged.class).getLast().removed())
                .containsExactly(volume("orders").id());
    }
}

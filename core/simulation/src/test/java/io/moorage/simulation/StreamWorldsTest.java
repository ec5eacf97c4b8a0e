package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.engine.state.LiveFramework;
import io.moorage.wire.Encoding;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Frameworks over streams of their own: who speaks for one, and who no longer does. */
class StreamWorldsTest {
    private static final int TASKS = 3;

    private static SimCluster live(Consumer<SimCluster> seeding) {
        var cluster = new SimCluster(5, 2).withHttpScheduler(Encoding.PROTOBUF);
        seeding.accept(cluster);
        cluster.boot();
        var framework = cluster.http().orElseThrow();
        cluster.runUntil("it is subscribed", Duration.ofMinutes(1), framework::subscribed);
        framework.want(TASKS);
        cluster.runUntil("all run", Duration.ofMinutes(1), () -> running(cluster) == TASKS);
        return cluster;
    }

    private static long running(SimCluster cluster) {
        return cluster.running("http");
    }

    /** What a stream says after another one took over is void. */
    private static void saysSomethingOverItsOldStream(SimCluster cluster) {
        var framework = cluster.http().orElseThrow();
        Set<String> before = new TreeSet<>(framework.tasks());
        var old = framework.streamId();
        framework.breakStream();
        cluster.runUntil(
                "it is back",
                Duration.ofMinutes(2),
                () -> framework.subscribed() && !framework.streamId().equals(old));
        framework.killOver(old, before.iterator().next());
        cluster.run(Duration.ofMinutes(1));
        assertThat(framework.tasks())
                .as("tasks after a kill over the old stream")
                .isEqualTo(before);
        assertThat(running(cluster)).isEqualTo(TASKS);
    }

    /** Nobody speaks for it, and its offers are others'. */
    private static void leaves(SimCluster cluster) {
        var framework = cluster.http().orElseThrow();
        var id = framework.frameworkId().orElseThrow();
        framework.leave();
        cluster.run(Duration.ofMinutes(2));
        var state = cluster.master().released().orElseThrow();
        assertThat(state.live().framework(id).filter(LiveFramework::connected))
                .as("connected after its stream closed")
                .isEmpty();
        assertThat(state.live().offers().of(id)).isEmpty();
        assertThat(running(cluster)).isEqualTo(TASKS);
    }

    @Test
    void shouldHearTheNewestStreamOnly() {
        saysSomethingOverItsOldStream(live(cluster -> {}));
        assertThatThrownBy(() -> saysSomethingOverItsOldStream(live(cluster -> cluster.seed(Bug.HEARS_OLD_STREAMS))))
                .hasMessageStartingWith("[tasks after a kill over the old stream]");
    }

    @Test
    void shouldKnowThatAStreamIsClosed() {
        leaves(live(cluster -> {}));
        assertThatThrownBy(() -> leaves(live(cluster -> cluster.seed(Bug.KEEPS_CLOSED_STREAMS))))
                .hasMessageStartingWith("[connected after its stream closed]");
    }

    @Test
    void shouldGoOnWithItsTasksWhateverDies() {
        // given
        var cluster = live(any -> {});
        var before = new TreeSet<>(cluster.http().orElseThrow().tasks());

        // when
        for (int round = 0; round < 10; round++) {
            cluster.run(Duration.ofMillis(300 + 217L * round));
            cluster.master().kill();
            if (round % 3 == 0) {
                cluster.agents().getFirst().kill();
            }
            cluster.run(Duration.ofMillis(400));
            cluster.heal();
        }

        // then
        cluster.converge(Duration.ofMinutes(30));
        assertThat(cluster.http().orElseThrow().tasks()).isEqualTo(before);
    }
}

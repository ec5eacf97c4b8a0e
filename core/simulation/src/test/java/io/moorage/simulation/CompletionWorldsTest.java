package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.wire.Encoding;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tasks that may run for so long and no longer, on agents that die while they run. */
class CompletionWorldsTest {
    private static final Duration MAX = Duration.ofMinutes(3);

    @Test
    void shouldEndTasksInTimeThoughTheirAgentDiedMeanwhile() {
        assertThat(live(cluster -> {})).isEqualTo(2);
        assertThatThrownBy(() -> live(cluster -> cluster.seed(Bug.FORGETS_BEGINNINGS)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("is still running after its deadline");
    }

    /** Returns how many of the first tasks ended within their time and a little more. */
    private static long live(Consumer<SimCluster> seeding) {
        var cluster = new SimCluster(3, 1).withHttpScheduler(Encoding.JSON);
        seeding.accept(cluster);
        cluster.boot();
        var framework = cluster.http().orElseThrow();
        cluster.runUntil("it is subscribed", Duration.ofMinutes(1), framework::subscribed);
        framework.limit(Optional.of(MAX));
        framework.want(2);
        cluster.runUntil("both run", Duration.ofMinutes(1), () -> cluster.running("http") == 2);
        var first = new TreeSet<>(framework.tasks());
        cluster.run(MAX.dividedBy(2));
        cluster.agents().getFirst().kill();
        cluster.run(Duration.ofSeconds(5));
        cluster.heal();
        cluster.run(MAX.dividedBy(2).plusSeconds(40));
        first.removeAll(framework.tasks());
        return first.size();
    }
}

package io.moorage.testkit.kind;

import io.moorage.api.Stable;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/**
 * The {@link KindContract} on a simulated cluster with three agents. Annotate the subclass with {@link
 * io.moorage.testkit.cluster.SchedulerTest}, and give it two definitions.
 */
@Stable(since = "0.6")
public abstract class SimulatedKindContract extends KindContract {
    private @Nullable SimulatedCluster cluster;

    /** Creates the contract. */
    protected SimulatedKindContract() {}

    @BeforeEach
    final void addAgents(SimulatedCluster injected) {
        cluster = injected;
        for (int i = 1; i <= 3; i++) {
            injected.addAgent("agent-" + i);
        }
        injected.settle();
    }

    private SimulatedCluster cluster() {
        return Objects.requireNonNull(cluster);
    }

    @Override
    protected SimulatedResponse request(String method, String pathAndQuery, String body) {
        return cluster().request(method, pathAndQuery, body);
    }

    @Override
    protected void advance() {
        cluster().advance(Duration.ofSeconds(1));
    }

    @Override
    protected void failOver() {
        cluster().restartMaster();
        cluster().settle();
    }
}

package io.moorage.testkit.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.reclaim.ResourceEstimator;
import org.junit.jupiter.api.Test;

/** The contract tests that every resource estimator must pass. An agent turns reclaim off for a result that they reject. */
@Stable
public abstract class ResourceEstimatorContract extends ExtensionContract<ResourceEstimator> {
    /** Creates the contract. */
    protected ResourceEstimatorContract() {}

    @Test
    void shouldReclaimOnlyCpusAndMemoryThatRegularTasksRequest() {
        for (int seed = 0; seed < RandomSamples.SEEDS; seed++) {
            var estimator = start();
            var samples = new RandomSamples(seed);
            for (int i = 0; i < RandomSamples.SAMPLES; i++) {
                var sample = samples.next();
                var requested = sample.requested();
                var max = Resources.of(requested.units(Resources.CPUS), requested.units(Resources.MEM), 0);

                assertThat(estimator.estimate(sample))
                        .as("Seed %d, sample %d: the estimate must be plain cpus and mem within '%s'", seed, i, max)
                        .matches(max::contains);
            }
        }
    }
}

package io.moorage.api.reclaim;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.isolation.AgentExtension;
import java.util.List;
import org.pf4j.ExtensionPoint;

/**
 * An extension that protects an agent's regular tasks by evicting revocable ones.
 *
 * <p>The agent calls it from one thread at a time, in the order of the samples. An exception, a timeout or an invalid
 * result turns reclaim off on the agent.
 *
 * <p>A call may take 10 seconds. While a controller is active, the agent itself evicts nothing for CPUs or memory.
 */
@Stable
public interface QosController extends AgentExtension, ExtensionPoint {
    /**
     * Returns the revocable containers of the sample to evict. Called about once a second, and more often when memory
     * is scarce. Evicting a terminating container again has an effect only if the eviction is immediate.
     *
     * @param reclaimed the estimator's result for the same sample
     */
    List<Eviction> evictions(HostSample sample, Resources reclaimed);
}

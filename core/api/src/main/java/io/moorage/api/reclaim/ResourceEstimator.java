package io.moorage.api.reclaim;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.isolation.AgentExtension;
import java.util.List;
import org.pf4j.ExtensionPoint;

/**
 * An extension that predicts how much of their requests an agent's regular tasks will not use. The master offers that
 * amount as revocable resources.
 *
 * <p>The agent calls it from one thread at a time, in the order of the samples. An exception, a timeout or an invalid
 * result turns reclaim off on the agent.
 *
 * <p>A call may take 10 seconds. The master receives a decrease of 2% of the requests at once; smaller decreases, and
 * increases of that size, are sent at most every 10 seconds.
 */
@Stable
public interface ResourceEstimator extends AgentExtension, ExtensionPoint {
    /**
     * Returns the plain {@code cpus} and {@code mem} to reclaim: at most {@link HostSample#requested}, and including
     * any that revocable containers already hold. Called about once a second.
     */
    Resources estimate(HostSample sample);

    /**
     * Returns what the last estimate holds back for a limited time. Called after each estimate; the agent reports the
     * first four.
     */
    default List<Holdback> holdbacks() {
        return List.of();
    }
}

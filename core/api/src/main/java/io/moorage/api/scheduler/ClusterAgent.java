package io.moorage.api.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.Value;
import io.moorage.api.format.Compatible;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An agent as {@link SchedulerEvent.AgentsChanged} describes it.
 *
 * @param missingRuntimes the names of the runtimes that the agent reports as unavailable, and
 *     {@link io.moorage.api.RuntimeStatus#FIREWALL} if it cannot enforce the protection of services
 * @param pluginRuntimes the available runtimes that the agent's plugins provide
 */
@Experimental
public record ClusterAgent(
        AgentId id,
        String hostname,
        SortedMap<String, Value> attributes,
        Optional<FaultDomain> domain,
        List<String> missingRuntimes,
        State state,

        @Compatible("Without it, no task is placed in a plugin's runtime.")
        List<String> pluginRuntimes) {
    /** The framework label with which a plugin opts in to {@link SchedulerEvent.AgentsChanged}; its value is {@code true}. */
    public static final String LABEL = "moorage.events.agents";

    public ClusterAgent {
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        missingRuntimes = List.copyOf(missingRuntimes);
        pluginRuntimes = pluginRuntimes == null ? List.of() : List.copyOf(pluginRuntimes);
    }

    /** Returns whether none of these runtimes is missing. */
    public boolean hasRuntimes(List<String> names) {
        return names.stream().allMatch(name -> RuntimeStatus.isPresent(name, missingRuntimes, pluginRuntimes));
    }

    /** Whether the agent is offered, and if not, why. Of several states that apply, the last one is reported. */
    @Experimental
    public enum State {
        ACTIVE,
        /** The master has lost the connection, but has not marked the agent unreachable yet. */
        DISCONNECTED,
        DEACTIVATED,
        DRAINING,
        DRAINED
    }

    /** Returns whether the framework has the {@link #LABEL}. */
    public static boolean requestedBy(FrameworkInfo framework) {
        return "true".equals(framework.profile().labels().get(LABEL));
    }
}

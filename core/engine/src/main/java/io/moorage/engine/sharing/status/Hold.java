package io.moorage.engine.sharing.status;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import java.util.List;

/**
 * Resources of one agent that are kept out of ordinary offers.
 *
 * @param workload the ID of the demand, or of the terminated task if this holds a place for its replacement
 * @param resources what the work needs on this agent
 * @param awaited running tasks that will supply part of that in time, so only the rest is withheld
 */
public record Hold(
        AgentId agentId,
        FrameworkId frameworkId,
        Role role,
        String workload,
        boolean replacement,
        Resources resources,
        List<TaskKey> awaited) {
    public Hold {
        awaited = List.copyOf(awaited);
    }
}

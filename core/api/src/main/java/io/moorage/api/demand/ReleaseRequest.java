package io.moorage.api.demand;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import java.time.Instant;
import java.util.List;

/**
 * A request to give up resources on one agent for other waiting work. Answer it like an inverse offer. Accepting gives the tasks
 * more time, and declining protects them from further requests for the duration of the filters.
 *
 * @param resources what the named tasks hold
 * @param tasks the tasks to stop; equal tasks on the same agent serve as well
 * @param idleOnly whether to stop only tasks that have no work. Such a request needs no answer, and is repeated while work waits
 * @param deadline when the master stops waiting for an answer
 */
@Experimental
public record ReleaseRequest(
        OfferId id,
        FrameworkId frameworkId,
        AgentId agentId,
        Role role,
        Resources resources,
        List<TaskId> tasks,
        boolean idleOnly,
        Instant deadline) {
    public ReleaseRequest {
        tasks = List.copyOf(tasks);
    }
}

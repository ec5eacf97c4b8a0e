package io.moorage.engines.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.workload.launch.Backoff;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stored state of a component that outlives its tasks.
 *
 * @param members the indexes of the instances that should always run, oldest first
 * @param ports the last ports of a component that is not scalable, which a restart reuses if they are free
 * @param readyDigest the digest of the settings with which an instance was last ready, or empty if none ever was
 */
public record ComponentHistory(
        List<Integer> members, List<Integer> ports, String readyDigest, Optional<Failure> failure) {
    static final ComponentHistory NONE = new ComponentHistory(List.of(), List.of(), "", Optional.empty());

    /**
     * The latest failure of a task.
     *
     * @param permanent whether launches have stopped until the user runs or scales the cluster again
     */
    public record Failure(TaskId taskId, AgentId agentId, String message, Backoff backoff, boolean permanent) {
        public boolean delaysLaunch(Instant now) {
            return permanent || !backoff.due(now);
        }
    }

    ComponentHistory withMembers(List<Integer> next) {
        return new ComponentHistory(List.copyOf(next), ports, readyDigest, failure);
    }

    ComponentHistory withPorts(List<Integer> next) {
        return new ComponentHistory(members, next, readyDigest, failure);
    }

    /** Records readiness, which shows that an earlier failure was not caused by the settings. */
    ComponentHistory readyWith(String digest) {
        return new ComponentHistory(members, ports, digest, failure.filter(last -> !last.permanent()));
    }

    ComponentHistory withFailure(Optional<Failure> next) {
        return new ComponentHistory(members, ports, readyDigest, next);
    }
}

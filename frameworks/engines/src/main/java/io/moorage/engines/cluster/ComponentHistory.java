package io.moorage.engines.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.workload.launch.Backoff;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored state of a component that outlives its tasks.
 *
 * @param members the indexes of the instances that should always run, oldest first
 * @param ports the last ports of a component that is not scalable, which a restart reuses if they are free
 * @param readyDigest the digest of the settings with which an instance was last ready, or empty if none ever was
 * @param setupErrors the setup error of each agent that is avoided until the user runs or scales the cluster, oldest first
 */
public record ComponentHistory(
        List<Integer> members,
        List<Integer> ports,
        String readyDigest,
        Optional<Failure> failure,
        List<Failure> setupErrors) {
    static final ComponentHistory NONE = new ComponentHistory(List.of(), List.of(), "", Optional.empty(), List.of());

    /** The number of avoided agents at which launches stop, because the cause is unlikely to be in the agents. */
    private static final int SETUP_ERRORS_MAX = 64;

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

    /** Returns whether so many agents had a setup error that no further agent is tried. */
    public boolean tooManySetupErrors() {
        return setupErrors.size() >= SETUP_ERRORS_MAX;
    }

    ComponentHistory withMembers(List<Integer> next) {
        return new ComponentHistory(List.copyOf(next), ports, readyDigest, failure, setupErrors);
    }

    ComponentHistory withPorts(List<Integer> next) {
        return new ComponentHistory(members, next, readyDigest, failure, setupErrors);
    }

    /** Records readiness, which shows that an earlier failure was not caused by the settings. */
    ComponentHistory readyWith(String digest) {
        return new ComponentHistory(members, ports, digest, failure.filter(last -> !last.permanent()), setupErrors);
    }

    /** Records a failure, unless a permanent one is already stored. */
    ComponentHistory withFailure(Failure next) {
        return new ComponentHistory(
                members,
                ports,
                readyDigest,
                Optional.of(failure.filter(Failure::permanent).orElse(next)),
                setupErrors);
    }

    ComponentHistory withSetupError(Failure error) {
        if (tooManySetupErrors()
                || setupErrors.stream().anyMatch(known -> known.agentId().equals(error.agentId()))) {
            return this;
        }
        return new ComponentHistory(
                members,
                ports,
                readyDigest,
                failure,
                Stream.concat(setupErrors.stream(), Stream.of(error)).toList());
    }

    ComponentHistory withoutFailures() {
        return new ComponentHistory(members, ports, readyDigest, Optional.empty(), List.of());
    }
}

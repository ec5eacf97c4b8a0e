package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LaunchTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * An executor on this agent, from its launch until its container exits.
 *
 * @param container the container as launched; its {@code task} describes the executor's own program
 * @param pid 0 until the container has started
 * @param subscribed whether it has ever subscribed, and so may have received tasks
 * @param used its own resources plus those of its active tasks
 * @param peak the largest amounts that {@code used} has had
 */
public record HeldExecutor(
        ContainerConfig container,
        LaunchTerms terms,
        long pid,
        String ip,
        boolean subscribed,
        Optional<Stop> stop,
        Resources used,
        Resources peak) {
    private static final Duration GRACE_DEFAULT = Duration.ofSeconds(5);
    private static final Duration GRACE_MAX = Duration.ofDays(365);

    /** When the executor gets SIGKILL, and the cause to report for the tasks that it leaves behind. */
    public record Stop(Instant deadline, StatusReason reason, String message) {}

    static HeldExecutor launched(ContainerConfig container, LaunchTerms terms) {
        var own = container.task().executor().orElseThrow().resources();
        return new HeldExecutor(
                container,
                terms,
                0,
                "",
                false,
                Optional.empty(),
                own,
                own.flattened().scalars());
    }

    static Duration gracePeriod(ExecutorInfo info) {
        var grace = info.shutdownGracePeriod().orElse(GRACE_DEFAULT);
        return grace.compareTo(GRACE_MAX) > 0 ? GRACE_MAX : grace;
    }

    public ExecutorInfo info() {
        return container.task().executor().orElseThrow();
    }

    public ExecutorKey key() {
        return new ExecutorKey(container.frameworkId(), info().executorId());
    }

    public ContainerId containerId() {
        return container.containerId();
    }

    /** Returns the container at its current size. It never shrinks: finished tasks leave memory and files behind. */
    public ContainerConfig grown() {
        return container.withTask(container.task().with(peak));
    }

    HeldExecutor started(long newPid, String newIp) {
        return new HeldExecutor(container, terms, newPid, newIp, subscribed, stop, used, peak);
    }

    HeldExecutor asSubscribed() {
        return new HeldExecutor(container, terms, pid, ip, true, stop, used, peak);
    }

    HeldExecutor stopping(Stop how) {
        return new HeldExecutor(container, terms, pid, ip, subscribed, Optional.of(how), used, peak);
    }

    HeldExecutor using(Resources now) {
        var larger = peak.plus(now.flattened().scalars().minusUpTo(peak));
        return new HeldExecutor(container, terms, pid, ip, subscribed, stop, now, larger);
    }
}

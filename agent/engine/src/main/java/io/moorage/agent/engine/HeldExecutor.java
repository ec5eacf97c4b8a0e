package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LaunchTerms;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An executor on this agent, from its launch until its container exits.
 *
 * @param container the container as launched; its {@code task} describes the executor's own program
 * @param pid 0 until the container has started
 * @param subscribed whether it has ever subscribed, and so may have received tasks
 * @param killDeadline the time of SIGKILL; present once it is shutting down
 * @param used its own resources plus those of its active tasks
 * @param peak the largest amounts that {@code used} has had
 * @param since when the container started
 */
public record HeldExecutor(
        ContainerConfig container,
        LaunchTerms terms,
        long pid,
        String ip,
        boolean subscribed,
        Optional<Instant> killDeadline,
        Resources used,
        Resources peak,
        Optional<Instant> since) {

    public HeldExecutor {
        since = since == null ? Optional.empty() : since; // released records lack it
    }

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
                own.flattened().scalars(),
                Optional.empty());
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

    /**
     * Returns the container at its current size. Memory and disk stay at their peak: finished tasks leave heap and files
     * behind, so a lower limit could kill the others.
     */
    public ContainerConfig sized() {
        var size = used.flattened();
        for (var name : List.of(Resources.MEM, Resources.DISK)) {
            size = size.plus(
                    Resources.of(Map.of(name, new Value.Scalar(peak.thousandths(name) - size.thousandths(name)))));
        }
        return container.withTask(
                container.task().with(revocable() ? size.minus(size.scalars()).plus(size.asRevocable()) : size));
    }

    /** Returns whether it holds revocable resources now, or was launched with some and so runs at idle priority. */
    boolean revocable() {
        return used.anyRevocable() || container.task().resources().anyRevocable();
    }

    HeldExecutor started(long newPid, String newIp, Instant at) {
        var first = since.or(() -> Optional.of(at));
        return new HeldExecutor(container, terms, newPid, newIp, subscribed, killDeadline, used, peak, first);
    }

    HeldExecutor asSubscribed() {
        return new HeldExecutor(container, terms, pid, ip, true, killDeadline, used, peak, since);
    }

    HeldExecutor killBy(Instant deadline) {
        return new HeldExecutor(container, terms, pid, ip, subscribed, Optional.of(deadline), used, peak, since);
    }

    HeldExecutor using(Resources now) {
        var larger = peak.plus(now.flattened().scalars().minusUpTo(peak));
        return new HeldExecutor(container, terms, pid, ip, subscribed, killDeadline, now, larger, since);
    }
}

package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.LaunchToken;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.Turns;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.SigtermScope;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends SIGTERM to all processes of a container and waits for the last to exit. The agent's engine owns the deadline
 * and sends SIGKILL. The work is done on one thread, where all containers share each scan of {@code /proc}.
 */
final class GracefulStops implements AutoCloseable {
    static final int SIGTERM = 15;

    private static final Duration POLL = Duration.ofMillis(100);

    private final IsolatorChain isolators;
    private final KeeperOrders keeper;
    private final Turns turns = new Turns("container-stopping");
    private final Map<ContainerId, TaskProcesses> tracked = new HashMap<>();
    private final Map<ContainerId, Long> sessionsToSignal = new HashMap<>();
    private final Map<ContainerId, Runnable> awaited = new HashMap<>();
    private final Set<Duration> scheduled = new HashSet<>();
    private @Nullable ProcessTable table;

    GracefulStops(IsolatorChain isolators, KeeperOrders keeper) {
        this.isolators = isolators;
        this.keeper = keeper;
    }

    void terminate(ContainerConfig config, long pid) {
        turns.post(() -> {
            tracked.computeIfAbsent(config.containerId(), id -> new TaskProcesses(config.token(), pid, true));
            if (SigtermScope.sessionOnly(config)) {
                keeper.signal(config.containerId(), SIGTERM, () -> {});
            } else {
                sessionsToSignal.put(config.containerId(), pid);
                schedule(Duration.ZERO);
            }
        });
    }

    /** Runs {@code then} once the container, whose first process has exited, is empty or {@linkplain #kill killed}. */
    void awaitExit(ContainerConfig config, long pid, Runnable then) {
        turns.post(() -> {
            tracked.computeIfAbsent(config.containerId(), id -> new TaskProcesses(config.token(), pid, false));
            awaited.put(config.containerId(), then);
            if (config.settings().killsLeftovers()) {
                finish(config.containerId());
            } else {
                schedule(Duration.ZERO);
            }
        });
    }

    /** Ends the grace period. */
    void kill(ContainerId id) {
        turns.post(() -> finish(id));
    }

    private void finish(ContainerId id) {
        sessionsToSignal.remove(id);
        Optional.ofNullable(tracked.remove(id)).ifPresent(TaskProcesses::kill);
        Optional.ofNullable(awaited.remove(id)).ifPresent(Runnable::run);
    }

    private void schedule(Duration delay) {
        if (scheduled.add(delay)) {
            turns.later(delay, () -> {
                scheduled.remove(delay);
                poll();
            });
        }
    }

    private void poll() {
        sessionsToSignal.forEach(this::signal);
        sessionsToSignal.clear();
        // A scan misses a process that forks and exits meanwhile, so a second scan confirms the result.
        emptyOf(emptyOf(awaited.keySet())).forEach(this::finish);
        if (!awaited.isEmpty()) {
            schedule(POLL);
        }
    }

    /** Lists the processes first, so that commands started by a signal handler are not signalled. */
    private void signal(ContainerId id, long session) {
        var processes = processes(id);
        keeper.signal(
                id,
                SIGTERM,
                () -> processes.stream()
                        .filter(process ->
                                process.session() != session && process.handle().pid() != session)
                        .forEach(process -> process.handle().destroy()));
    }

    private List<ContainerId> emptyOf(Collection<ContainerId> ids) {
        var empty = ids.stream().filter(id -> processes(id).isEmpty()).toList();
        table = null;
        return empty;
    }

    private List<ProcessTable.Entry> processes(ContainerId id) {
        var pids = isolators.processes(id);
        if (pids.isPresent()) {
            return pids.get().stream()
                    .flatMap(pid -> ProcessTable.entry(pid).stream())
                    .toList();
        }
        if (table == null) {
            table = ProcessTable.read(LaunchToken.VARIABLE);
        }
        return Objects.requireNonNull(tracked.get(id)).update(table);
    }

    @Override
    public void close() {
        turns.close();
    }
}

package io.moorage.agent.daemon.volumes.guard;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The agent's side of the {@link LeaseWatchdog}, which runs only while there are leases. One thread. */
public final class Leases implements AutoCloseable {
    private final Path root;
    private final String bootId;
    private final Function<String, List<GuardedTask>> tasks;
    private final String run = UUID.randomUUID().toString();
    private final Map<String, Duration> deadlines = new HashMap<>();
    private final Map<String, String> sent = new HashMap<>();
    private Optional<GuardProcess> watchdog = Optional.empty();

    /** Creates the leases. {@code tasks} returns the tasks that use a copy, which is a directory in {@code root} */
    public Leases(Path root, String bootId, Function<String, List<GuardedTask>> tasks) {
        this.root = root;
        this.bootId = bootId;
        this.tasks = tasks;
    }

    /** Returns the uptime at which the lease from the agent's previous run ends; zero after a reboot. */
    public Duration stored(String copy) {
        return LeaseFile.read(root.resolve(copy))
                .filter(file -> file.bootId().equals(bootId))
                .map(LeaseFile::until)
                .orElse(Duration.ZERO);
    }

    /** Sets or removes a lease. The previous run's watchdog lets go only when this run's has it. */
    public void set(String copy, Optional<Duration> until) throws IOException {
        until.ifPresentOrElse(at -> deadlines.put(copy, at), () -> deadlines.remove(copy));
        refresh();
        new LeaseFile(bootId, run, until.orElse(Duration.ZERO)).write(root.resolve(copy));
    }

    /** Sends changed tasks to the watchdog, and replaces a watchdog that has died. */
    public void refresh() throws IOException {
        if (deadlines.isEmpty()) {
            watchdog.ifPresent(GuardProcess::kill);
            watchdog = Optional.empty();
            return;
        }
        if (watchdog.filter(GuardProcess::isAlive).isEmpty()) {
            sent.clear();
            watchdog = Optional.of(
                    new GuardProcess(LeaseWatchdog.class, root.toAbsolutePath().toString(), run));
        }
        for (var copy : List.copyOf(sent.keySet())) {
            if (!deadlines.containsKey(copy)) {
                watchdog.orElseThrow().send(LeaseWatchdog.line(copy, Duration.ZERO, List.of()));
                sent.remove(copy);
            }
        }
        for (var lease : deadlines.entrySet()) {
            var line = LeaseWatchdog.line(lease.getKey(), lease.getValue(), tasks.apply(lease.getKey()));
            if (!line.equals(sent.get(lease.getKey()))) {
                watchdog.orElseThrow().send(line);
                sent.put(lease.getKey(), line);
            }
        }
    }

    /** The leases stay in force. */
    @Override
    public void close() {
        watchdog.ifPresent(GuardProcess::detach);
    }
}

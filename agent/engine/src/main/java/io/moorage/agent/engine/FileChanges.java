package io.moorage.agent.engine;

import io.moorage.api.ConfigFile;
import io.moorage.api.ContainerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Reacts to rewritten configuration files and changed secrets: it signals the task, or reports the files as stale.
 * A report that is not due yet is not journalled, because the runtime repeats the change after a restart of the agent.
 *
 * <p>A signal is lost if the agent stops just as it sends it, and may be repeated after a restart.
 */
final class FileChanges {
    /** Stale files are reported once they have not changed for this long, so that a burst causes one restart. */
    static final Duration QUIET = Duration.ofSeconds(10);

    /** The longest delay of the report for files that keep changing. */
    static final Duration DELAY_MAX = Duration.ofMinutes(2);

    private final Timers timers;
    private final Streams streams;
    private final Session session;
    private final Map<ContainerId, SortedSet<String>> unreported = new HashMap<>();

    FileChanges(Timers timers, Streams streams, Session session) {
        this.timers = timers;
        this.streams = streams;
        this.session = session;
    }

    void changed(Turn turn, AgentInput.FilesChanged changed) {
        CheckResults.running(turn, changed.containerId()).ifPresent(held -> react(turn, held, changed.paths()));
    }

    private void react(Turn turn, HeldTask held, List<String> paths) {
        var config = held.container().orElseThrow();
        var signals = new TreeSet<Integer>();
        BiConsumer<String, Optional<ConfigFile.OnChange>> react = (path, onChange) -> {
            if (paths.contains(path) && onChange.isPresent()) {
                switch (onChange.get()) {
                    case ConfigFile.Nothing() -> {}
                    case ConfigFile.Signal signal -> signals.add(signal.number());
                    case ConfigFile.Restart() -> reportLater(turn, held, path);
                }
            }
        };
        config.task().configFiles().forEach((path, file) -> react.accept(path, file.onChange()));
        config.task().followedSecrets().forEach(secret -> react.accept(secret.label(), secret.onChange()));
        signals.forEach(signal ->
                turn.order(new AgentOutput.SignalMain(config, held.pid().orElseThrow(), signal)));
    }

    private void reportLater(Turn turn, HeldTask held, String path) {
        if (!held.staleFiles().contains(path)) {
            var id = held.containerId();
            unreported.computeIfAbsent(id, unused -> new TreeSet<>()).add(path);
            timers.set(new Timers.StaleFiles(id, false), turn.now().plus(QUIET));
            timers.setNoLaterThan(new Timers.StaleFiles(id, true), turn.now().plus(DELAY_MAX));
        }
    }

    void reportStale(Turn turn, ContainerId id) {
        timers.cancel(new Timers.StaleFiles(id, false));
        timers.cancel(new Timers.StaleFiles(id, true));
        var paths = unreported.remove(id);
        if (paths != null) {
            CheckResults.running(turn, id).ifPresent(held -> {
                paths.addAll(held.staleFiles());
                streams.queue(turn, session, held, Statuses.stale(turn, held.withStaleFiles(List.copyOf(paths))));
            });
        }
    }
}

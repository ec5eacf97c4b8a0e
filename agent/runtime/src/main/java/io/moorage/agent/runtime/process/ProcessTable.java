package io.moorage.agent.runtime.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A snapshot of the host's live processes, except init and this one. Reading it costs milliseconds, so tasks share one. */
final class ProcessTable {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessTable.class);
    private static final Path PROC = Path.of("/proc");
    /** How long one process that is calling exec may delay the snapshot. */
    private static final Duration EXEC_MAX = Duration.ofMillis(500);

    /** One process. Its handle includes the start time, so it never signals a later process with the same pid. */
    record Entry(ProcessHandle handle, long parent, long session) {}

    private final Map<ProcessHandle, Entry> byHandle = new HashMap<>();
    private final Map<Long, List<Entry>> byParent = new HashMap<>();
    private final Map<Long, List<Entry>> bySession = new HashMap<>();
    private final Map<String, List<Entry>> byToken = new HashMap<>();

    private ProcessTable() {}

    /** Reads {@code /proc}. A process's token is the value of the given variable in its environment. */
    static ProcessTable read(String variable) {
        var table = new ProcessTable();
        long self = ProcessHandle.current().pid();
        try (var directories = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (var directory : directories) {
                long pid = Long.parseLong(directory.getFileName().toString());
                if (pid > 1 && pid != self) {
                    entry(pid).ifPresent(entry -> table.add(entry, token(pid, variable)));
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot read /proc to look for processes: {}.", e.toString());
        }
        // These are never a task's: our own session, that of init, and 0, which is outside our pid namespace.
        entry(self).ifPresent(own -> table.bySession.remove(own.session()));
        table.bySession.keySet().removeAll(Set.of(0L, 1L));
        table.byToken.remove("");
        return table;
    }

    /** Reads one process; empty if it has exited. Fields are counted from the end of its name, which may contain spaces. */
    static Optional<Entry> entry(long pid) {
        return ProcessHandle.of(pid).flatMap(handle -> {
            var stat = text(PROC.resolve(pid + "/stat"));
            var fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 5);
            return fields.length < 5 || fields[0].equals("Z")
                    ? Optional.empty()
                    : Optional.of(new Entry(handle, Long.parseLong(fields[1]), Long.parseLong(fields[3])));
        });
    }

    /** Returns the processes that match any argument, with their descendants and the members of sessions they lead. */
    List<Entry> find(Set<String> tokens, Set<Long> sessions, Collection<ProcessHandle> known) {
        var pending = new ArrayDeque<Entry>();
        known.stream().filter(byHandle::containsKey).map(byHandle::get).forEach(pending::add);
        sessions.forEach(session -> pending.addAll(bySession.getOrDefault(session, List.of())));
        tokens.forEach(token -> pending.addAll(byToken.getOrDefault(token, List.of())));
        var found = new LinkedHashSet<Entry>();
        while (!pending.isEmpty()) {
            var entry = pending.remove();
            if (found.add(entry)) {
                pending.addAll(byParent.getOrDefault(entry.handle().pid(), List.of()));
                pending.addAll(bySession.getOrDefault(entry.handle().pid(), List.of()));
            }
        }
        return List.copyOf(found);
    }

    private void add(Entry entry, String token) {
        byHandle.put(entry.handle(), entry);
        byParent.computeIfAbsent(entry.parent(), key -> new ArrayList<>()).add(entry);
        bySession.computeIfAbsent(entry.session(), key -> new ArrayList<>()).add(entry);
        byToken.computeIfAbsent(token, key -> new ArrayList<>()).add(entry);
    }

    private static String token(long pid, String variable) {
        var prefix = variable + "=";
        return Invocation.of(pid, EXEC_MAX).stream()
                .flatMap(started -> started.entries().stream())
                .filter(entry -> entry.startsWith(prefix))
                .map(entry -> entry.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException exitedOrForeign) {
            return "";
        }
    }
}

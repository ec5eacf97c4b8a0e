package io.moorage.cron.engine;

import io.moorage.cron.model.JobName;
import io.moorage.framework.state.Quarantine;
import io.moorage.workload.state.StateWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The histories of all jobs and their stored records. */
final class Histories {
    /** Of all jobs together, roughly: each is a record that the next leader reads before it can begin. */
    static final int HISTORIES_ENTRIES_MAX = 500_000;
    /** Of a job, however many there are. */
    static final int HISTORY_ENTRIES_MIN = 5;

    private static final int TRIMMED_PER_TURN_MAX = 50;

    private final Map<JobName, History> histories = new HashMap<>();
    private final Set<JobName> wholeHistories = new HashSet<>();
    private final StateWriter writer;
    private final Quarantine quarantine;

    Histories(StateWriter writer, Quarantine quarantine) {
        this.writer = writer;
        this.quarantine = quarantine;
    }

    History of(JobName name) {
        return histories.getOrDefault(name, History.NONE);
    }

    void remove(JobName name) {
        var history = of(name);
        histories.remove(name);
        var whole = StateKey.HISTORY.of(name);
        if (wholeHistories.remove(name) || quarantine.contains(whole)) {
            quarantine.delete(whole);
        }
        for (long number = 1; number <= Math.min(history.newest(), History.ENTRIES_MAX); number++) {
            writer.delete(StateKey.history(name, History.place(number)));
        }
        for (int place = 0; place < History.ENTRIES_MAX && !quarantine.errors().isEmpty(); place++) {
            quarantine.discard(StateKey.history(name, place));
        }
    }

    void add(JobName name, HistoryEntry entry, int jobCount) {
        var before = of(name);
        var history = before.with(entry, entriesMax(jobCount));
        histories.put(name, history);
        for (long number = before.oldest(); number < history.oldest(); number++) {
            writer.delete(StateKey.history(name, History.place(number)));
        }
        boolean whole = wholeHistories.remove(name);
        if (whole) {
            writer.delete(StateKey.HISTORY.of(name));
        }
        for (int age = whole ? history.entries().size() - 1 : 0; age >= 0; age--) {
            long number = history.newest() - age;
            writer.put(
                    StateKey.history(name, History.place(number)),
                    StateCodec.write(history.entries().get(age), number));
        }
    }

    void trim() {
        histories.entrySet().stream()
                .filter(job ->
                        job.getValue().entries().size() > HISTORY_ENTRIES_MIN && !wholeHistories.contains(job.getKey()))
                .limit(TRIMMED_PER_TURN_MAX)
                .forEach(job -> {
                    var before = job.getValue();
                    job.setValue(new History(before.entries().subList(0, HISTORY_ENTRIES_MIN), before.newest()));
                    for (long number = before.oldest(); number < job.getValue().oldest(); number++) {
                        writer.delete(StateKey.history(job.getKey(), History.place(number)));
                    }
                });
    }

    private static int entriesMax(int jobCount) {
        return Math.clamp(HISTORIES_ENTRIES_MAX / Math.max(1, jobCount), HISTORY_ENTRIES_MIN, History.ENTRIES_MAX);
    }

    void restore(JobName name, History history) {
        histories.put(name, history);
    }

    /** From the one record that it was once; what is told next makes it one record each. */
    void restoreWhole(JobName name, History history) {
        histories.put(name, history);
        wholeHistories.add(name);
    }
}

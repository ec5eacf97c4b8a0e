package io.moorage.master.taskhistory;

import io.moorage.protocol.api.HistoryApi.CapacityChange;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/** A place for this master's own records: its database, or its memory while the database cannot be written. */
interface RecordStore {
    /** Identifies the records of one task on one agent, or of one subject's capacity. */
    record Key(String subject, String framework, String agent) {
        static Key of(CapacityChange change) {
            return new Key(change.type() + "/" + change.subject(), "", "");
        }
    }

    Optional<HistoryEntry> latest(Key key) throws SQLException, IOException;

    /** Stores a record. {@code foreign} says that another master may have recorded the same task. */
    void add(Key key, HistoryEntry entry, boolean foreign) throws SQLException, IOException;

    /** Converts a batch to records, and stores those that say something new. */
    default void record(HistoryRecorder.Batch batch, long revision, boolean archived) throws SQLException, IOException {
        for (var task : batch.tasks()) {
            var launch = task.launch();
            var key = new Key(
                    launch.key().taskId().value(),
                    launch.key().frameworkId().value(),
                    launch.agentId().value());
            var earlier = launch.inherited()
                    ? latest(key)
                            .map(HistoryEntry.Task.class::cast)
                            .filter(known -> !known.terminal() || task.end().isPresent())
                    : Optional.<HistoryEntry.Task>empty();
            var entry = task.entry(earlier, revision, archived);
            // An agent repeats the end of a task until its framework acknowledges it.
            boolean repeated = earlier.filter(known -> known.run().equals(entry.run())
                            || (known.terminal() && (hasCause(known) || !hasCause(entry))))
                    .isPresent();
            if (!repeated) {
                add(key, entry, launch.inherited());
            }
        }
        for (var change : batch.capacity()) {
            var key = Key.of(change);
            var last = latest(key).map(entry -> ((HistoryEntry.Capacity) entry).change());
            if (!change.amounts().equals(last.map(CapacityChange::amounts).orElse(Map.of()))
                    || !change.attributes()
                            .equals(last.map(CapacityChange::attributes).orElse(Map.of()))) {
                // The time is part of the key, so it must differ from that of the change before.
                var at = last.map(known -> known.at().plusMillis(1))
                        .filter(change.at()::isBefore)
                        .orElse(change.at());
                add(
                        key,
                        new HistoryEntry.Capacity(new CapacityChange(
                                at, change.type(), change.subject(), change.amounts(), change.attributes())),
                        false);
            }
        }
    }

    /** An end has no cause yet if its state arrived before its status. */
    private static boolean hasCause(HistoryEntry.Task task) {
        return task.run()
                .end()
                .filter(end -> !end.message().isEmpty() || end.exitCode().isPresent())
                .isPresent();
    }
}

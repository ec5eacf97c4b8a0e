package io.moorage.master.taskhistory;

import io.moorage.api.format.TypeName;
import io.moorage.master.usage.UsageOwner;
import io.moorage.protocol.api.HistoryApi.CapacityChange;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.time.Instant;
import java.util.Optional;

/** A record of the history, as it is stored and copied between masters. */
public sealed interface HistoryEntry {
    /**
     * One launch of a task.
     *
     * @param terminal whether its agent reported its end. A task that the master only presumed lost may return
     * @param revision grows with each change of the record
     */
    @TypeName("Task")
    record Task(UsageOwner owner, TaskRun run, boolean terminal, long revision, Optional<Long> archivedBytes)
            implements HistoryEntry {
        public Task {
            archivedBytes = archivedBytes == null ? Optional.empty() : archivedBytes;
        }

        public Task(UsageOwner owner, TaskRun run, boolean terminal, long revision) {
            this(owner, run, terminal, revision, Optional.empty());
        }

        /** Orders the records of one launch. An agent's report replaces any presumption. */
        long version() {
            return terminal ? revision + (1L << 60) : revision;
        }

        public boolean awaitsUpload() {
            return run.archive().filter(UploadState.PENDING.text()::equals).isPresent();
        }

        Task with(TaskRun changed) {
            return new Task(owner, changed, terminal, revision + 1, archivedBytes);
        }

        Task with(UploadResult upload) {
            return new Task(
                    owner,
                    run.withArchive(Optional.of(upload.state().text())),
                    terminal,
                    revision + 1,
                    Optional.of(upload.bytes()));
        }
    }

    /** A change of an agent, a quota or a weight. */
    @TypeName("Capacity")
    record Capacity(CapacityChange change) implements HistoryEntry {}

    /** A leader's decision that the tasks of a top-level role that ended up to this time leave the history, because it is full. */
    @TypeName("Cutoff")
    record Cutoff(String role, Instant through) implements HistoryEntry {}
}

package io.moorage.flink.recovery;

import io.moorage.flink.client.Lease;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.core.execution.RecoveryClaimMode;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.checkpoint.CheckpointIDCounter;
import org.apache.flink.runtime.checkpoint.CheckpointRecoveryFactory;
import org.apache.flink.runtime.checkpoint.CheckpointStoreUtil;
import org.apache.flink.runtime.checkpoint.CompletedCheckpoint;
import org.apache.flink.runtime.checkpoint.CompletedCheckpointStore;
import org.apache.flink.runtime.checkpoint.DefaultCompletedCheckpointStore;
import org.apache.flink.runtime.checkpoint.DefaultCompletedCheckpointStoreUtils;
import org.apache.flink.runtime.state.SharedStateRegistryFactory;

/** Stores each job's completed checkpoints and its next checkpoint ID. */
record CheckpointRecords(Supplier<Lease> lease, Path directory, Executor executor)
        implements CheckpointRecoveryFactory {
    /** Flink sorts checkpoints by name. */
    private static final class Names implements CheckpointStoreUtil {
        @Override
        public String checkpointIDToName(long id) {
            return HexFormat.of().toHexDigits(id);
        }

        @Override
        public long nameToCheckpointID(String name) {
            return HexFormat.fromHexDigitsToLong(name);
        }
    }

    /** Returns the start of the keys of a job's records. */
    static String prefix(JobID jobId) {
        return "job/" + jobId.toHexString() + "/";
    }

    @Override
    public CompletedCheckpointStore createRecoveredCompletedCheckpointStore(
            JobID jobId,
            int retained,
            SharedStateRegistryFactory registries,
            Executor ioExecutor,
            RecoveryClaimMode mode)
            throws Exception {
        var store = new RecordHandleStore<CompletedCheckpoint>(
                lease, prefix(jobId) + "checkpoint/", directory, checkpoint -> completed(jobId, checkpoint));
        var checkpoints = DefaultCompletedCheckpointStoreUtils.retrieveCompletedCheckpoints(store, new Names());
        return new DefaultCompletedCheckpointStore<>(
                retained, store, new Names(), checkpoints, registries.create(ioExecutor, checkpoints, mode), executor);
    }

    /** Flink also stores the snapshot that a job starts from, which is not one of its own. */
    private Map<String, String> completed(JobID jobId, CompletedCheckpoint checkpoint) {
        var snapshot = new Run.Snapshot(
                checkpoint.getCheckpointID(), checkpoint.getExternalPointer(), checkpoint.getCompletionTimestamp());
        return checkpoint.getProperties().isSavepoint()
                        || checkpoint.getProperties().isUnclaimed()
                ? Map.of()
                : Run.changed(
                        lease.get(), jobId, run -> new Run(run.jobId(), run.start(), Optional.of(snapshot), false));
    }

    @Override
    public CheckpointIDCounter createCheckpointIDCounter(JobID jobId) {
        return new Counter(lease.get(), jobId);
    }

    /** Every ID is stored, because Kafka's sink finds the transactions to abort by trying consecutive IDs. */
    private record Counter(Lease lease, JobID jobId) implements CheckpointIDCounter {
        @Override
        public void start() {}

        @Override
        public CompletableFuture<Void> shutdown(JobStatus status) {
            try {
                if (status.isGloballyTerminalState()) {
                    lease.write(
                            Run.changed(
                                    lease,
                                    jobId,
                                    run -> new Run(
                                            run.jobId(), run.start(), run.checkpoint(), status == JobStatus.FINISHED)),
                            List.of(key()));
                }
                return CompletableFuture.completedFuture(null);
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public synchronized long getAndIncrement() throws IOException {
            long id = get();
            setCount(id + 1);
            return id;
        }

        @Override
        public long get() {
            return lease.get(key()).map(Long::parseLong).orElse((long) INITIAL_CHECKPOINT_ID);
        }

        @Override
        public synchronized void setCount(long next) throws IOException {
            lease.put(key(), Long.toString(next));
        }

        private String key() {
            return prefix(jobId) + "counter";
        }
    }
}

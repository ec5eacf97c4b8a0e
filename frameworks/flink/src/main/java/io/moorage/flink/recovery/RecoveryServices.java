package io.moorage.flink.recovery;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.flink.api.common.ApplicationID;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.HighAvailabilityOptions;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.blob.BlobStoreService;
import org.apache.flink.runtime.checkpoint.CheckpointRecoveryFactory;
import org.apache.flink.runtime.highavailability.AbstractHaServices;
import org.apache.flink.runtime.highavailability.FileSystemApplicationResultStore;
import org.apache.flink.runtime.highavailability.FileSystemJobResultStore;
import org.apache.flink.runtime.jobmanager.ApplicationStore;
import org.apache.flink.runtime.jobmanager.ApplicationStoreEntry;
import org.apache.flink.runtime.jobmanager.ApplicationStoreUtil;
import org.apache.flink.runtime.jobmanager.DefaultApplicationStore;
import org.apache.flink.runtime.jobmanager.DefaultExecutionPlanStore;
import org.apache.flink.runtime.jobmanager.ExecutionPlanStore;
import org.apache.flink.runtime.jobmanager.ExecutionPlanStoreUtil;
import org.apache.flink.runtime.jobmanager.ExecutionPlanStoreWatcher;
import org.apache.flink.runtime.leaderretrieval.LeaderRetrievalService;
import org.apache.flink.streaming.api.graph.ExecutionPlan;

/** Connects Flink's own stores of jobs, applications and checkpoints to the records of the JobManager's component. */
@SuppressWarnings("try") // Flink declares close().
final class RecoveryServices extends AbstractHaServices {
    static final String PLANS = "plan/";

    /** The record of the directory with the jobs' jars. It stays, so an engine that has had a job is kept until it is purged. */
    static final String LOCATION = "location";

    private static final String APPLICATIONS = "application/";

    private final Election election;
    private final LeaderAddresses leaders;
    private final Path directory;

    /** Names jobs and applications by their IDs. No other process adds one, so there is nothing to watch. */
    private static final class Names
            implements ExecutionPlanStoreUtil, ApplicationStoreUtil, ExecutionPlanStoreWatcher {
        @Override
        public String jobIDToName(JobID id) {
            return id.toHexString();
        }

        @Override
        public JobID nameToJobID(String name) {
            return JobID.fromHexString(name);
        }

        @Override
        public String applicationIdToName(ApplicationID id) {
            return id.toHexString();
        }

        @Override
        public ApplicationID nameToApplicationId(String name) {
            return ApplicationID.fromHexString(name);
        }

        @Override
        public void start(ExecutionPlanStore.ExecutionPlanListener listener) {}

        @Override
        public void stop() {}
    }

    RecoveryServices(
            Configuration config, Executor executor, BlobStoreService blobs, Election election, LeaderAddresses leaders)
            throws IOException {
        super(
                config,
                election,
                executor,
                blobs,
                FileSystemJobResultStore.fromConfiguration(config, executor),
                FileSystemApplicationResultStore.fromConfiguration(config, executor));
        this.election = election;
        this.leaders = leaders;
        directory = new Path(config.get(HighAvailabilityOptions.HA_STORAGE_PATH), "records");
    }

    @Override
    protected LeaderRetrievalService createLeaderRetrievalService(String name) {
        return leaders.service(name);
    }

    @Override
    protected CheckpointRecoveryFactory createCheckpointRecoveryFactory() {
        return new CheckpointRecords(election::lease, directory, ioExecutor);
    }

    @Override
    protected ExecutionPlanStore createExecutionPlanStore() {
        var plans = new RecordHandleStore<ExecutionPlan>(election::lease, PLANS, directory, plan -> {
            var records = new HashMap<>(Run.started(election.lease(), plan));
            records.put(LOCATION, configuration.get(HighAvailabilityOptions.HA_STORAGE_PATH));
            return records;
        });
        return new DefaultExecutionPlanStore<>(plans, new Names(), new Names());
    }

    @Override
    protected ApplicationStore createApplicationStore() {
        return new DefaultApplicationStore<>(
                new RecordHandleStore<ApplicationStoreEntry>(election::lease, APPLICATIONS, directory, any -> Map.of()),
                new Names());
    }

    @Override
    protected void internalClose() {
        leaders.close();
    }

    /** Keeps the {@link Run}, from which the controller starts the job again. */
    @Override
    protected void internalCleanup() throws IOException {
        var lease = election.lease();
        lease.write(
                Map.of(),
                lease.keys("").stream().filter(key -> key.contains("/")).toList());
    }

    @Override
    protected void internalCleanupJobData(JobID jobId) throws IOException {
        election.lease().write(Map.of(), election.lease().keys(CheckpointRecords.prefix(jobId)));
    }

    @Override
    protected String getLeaderPathForResourceManager() {
        return "resourcemanager";
    }

    @Override
    protected String getLeaderPathForDispatcher() {
        return "dispatcher";
    }

    @Override
    protected String getLeaderPathForJobManager(JobID jobId) {
        return jobId.toHexString();
    }

    @Override
    protected String getLeaderPathForRestServer() {
        return RecoveryServicesFactory.REST;
    }
}

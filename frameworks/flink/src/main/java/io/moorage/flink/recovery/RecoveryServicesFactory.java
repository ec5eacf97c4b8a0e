package io.moorage.flink.recovery;

import io.moorage.flink.client.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.HighAvailabilityOptions;
import org.apache.flink.runtime.blob.BlobUtils;
import org.apache.flink.runtime.blob.VoidBlobStore;
import org.apache.flink.runtime.highavailability.ClientHighAvailabilityServices;
import org.apache.flink.runtime.highavailability.HighAvailabilityServices;
import org.apache.flink.runtime.highavailability.HighAvailabilityServicesFactory;
import org.apache.flink.runtime.leaderretrieval.LeaderRetrievalService;

/** The class that Flink's setting {@code high-availability.type} names. */
public final class RecoveryServicesFactory implements HighAvailabilityServicesFactory {
    public static final String COMPONENT = "jobmanager";

    /** The key of the dashboard's address among the leader's addresses. */
    public static final String REST = "rest";

    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @Override
    public HighAvailabilityServices createHAServices(Configuration given, Executor executor) throws Exception {
        var task = Task.current();
        var config = new Configuration(given);
        var leaders = new LeaderAddresses();
        if (!Task.variable("COMPONENT").equals(COMPONENT)) {
            // A TaskManager only follows the leader, from which it also downloads the jobs' jars.
            config.set(HighAvailabilityOptions.HA_STORAGE_PATH, "file:///unused");
            leaders.poll(task);
            leaders.service(REST).start(new LeaderFile(Path.of(Task.variable("MESOS_SANDBOX"), "tmp", "leader")));
            return new RecoveryServices(config, executor, new VoidBlobStore(), new Election(task, leaders), leaders);
        }
        var view = task.read(COMPONENT, true, PATIENCE);
        // The jars of the existing jobs stay where they are, also if the definition now names another place.
        boolean hasJobs = view.records().keySet().stream().anyMatch(key -> key.startsWith(RecoveryServices.PLANS));
        config.set(
                HighAvailabilityOptions.HA_STORAGE_PATH,
                Optional.ofNullable(view.records().get(RecoveryServices.LOCATION))
                        .filter(any -> hasJobs)
                        .orElseGet(() -> location(given, view)));
        return new RecoveryServices(
                config, executor, BlobUtils.createBlobStoreFromConfig(config), new Election(task, leaders), leaders);
    }

    @Override
    public ClientHighAvailabilityServices createClientHAServices(Configuration config) {
        var leaders = new LeaderAddresses();
        leaders.poll(Task.current());
        return new ClientHighAvailabilityServices() {
            @Override
            public LeaderRetrievalService getClusterRestEndpointLeaderRetriever() {
                return leaders.service(REST);
            }

            @Override
            public void close() {
                leaders.close();
            }
        };
    }

    /** Returns the directory for an engine's own files. Engines that name the same place for checkpoints have different ones. */
    public static String location(Configuration config, Task.View view) {
        var place = config.getOptional(HighAvailabilityOptions.HA_STORAGE_PATH)
                .orElseGet(() -> config.get(CheckpointingOptions.CHECKPOINTS_DIRECTORY));
        return "%s/engine-%.12s".formatted(place.replaceFirst("/$", ""), view.directory());
    }
}

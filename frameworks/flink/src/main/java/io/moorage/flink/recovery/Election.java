package io.moorage.flink.recovery;

import io.moorage.flink.client.Lease;
import io.moorage.flink.client.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.apache.flink.api.common.JobID;
import org.apache.flink.runtime.leaderelection.LeaderElectionDriver;
import org.apache.flink.runtime.leaderelection.LeaderElectionDriverFactory;
import org.apache.flink.runtime.leaderelection.LeaderInformation;
import org.apache.flink.util.concurrent.ExecutorThreadFactory;
import org.apache.flink.util.function.ThrowingRunnable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the JobManager the leader once its task holds the lease. It leads until its process exits. Thread-safe. */
final class Election implements LeaderElectionDriverFactory {
    private static final Logger LOG = LoggerFactory.getLogger(Election.class);

    private final Task task;
    private final LeaderAddresses leaders;
    private final CompletableFuture<Lease> lease = new CompletableFuture<>();
    private final Map<String, String> addresses = new HashMap<>();

    /** Flink holds a lock while it publishes, so requests to the masters run here. */
    private final ExecutorService thread = Executors.newSingleThreadExecutor(new ExecutorThreadFactory("election"));

    Election(Task task, LeaderAddresses leaders) {
        this.task = task;
        this.leaders = leaders;
    }

    /** Flink uses its stores only after it has been elected. */
    Lease lease() {
        return lease.join();
    }

    @Override
    public LeaderElectionDriver create(LeaderElectionDriver.Listener listener) {
        run(listener, () -> {
            if (!lease.isDone()) {
                var acquired = Lease.acquire(task);
                dropStoppingJob(acquired);
                lease.complete(acquired);
            }
            listener.onGrantLeadership(UUID.randomUUID());
        });
        return new LeaderElectionDriver() {
            @Override
            public boolean hasLeadership() {
                return lease.isDone() && lease().isValid();
            }

            @Override
            public void publishLeaderInformation(String name, LeaderInformation leader) {
                if (leader.isEmpty()) {
                    deleteLeaderInformation(name);
                } else {
                    publish(listener, all -> all.put(name, LeaderAddresses.text(leader)));
                }
            }

            @Override
            public void deleteLeaderInformation(String name) {
                publish(listener, all -> all.remove(name));
            }

            @Override
            public void close() {}
        };
    }

    private synchronized void publish(LeaderElectionDriver.Listener listener, Consumer<Map<String, String>> change) {
        change.accept(addresses);
        var snapshot = Map.copyOf(addresses);
        leaders.update(snapshot);
        run(listener, () -> lease().publish(snapshot));
    }

    private void run(LeaderElectionDriver.Listener listener, ThrowingRunnable<IOException> work) {
        thread.execute(() -> {
            try {
                work.run();
            } catch (IOException | RuntimeException e) {
                listener.onError(e);
            }
        });
    }

    /**
     * Flink would resume such a job from its last checkpoint, although it may have committed the output of its later savepoint.
     * The controller starts it again from the newer of the two.
     */
    private void dropStoppingJob(Lease acquired) throws IOException {
        var active = Run.in(acquired)
                .map(Run::jobId)
                .filter(jobId -> acquired.get(Run.planKey(jobId)).isPresent());
        if (active.isPresent()
                && active.get()
                        .equals(task.read("job", true, Duration.ofMinutes(1))
                                .records()
                                .get(Run.STOPPING))) {
            LOG.info("Job {} is not recovered, because it was being stopped with a savepoint.", active.get());
            var keys = new ArrayList<>(acquired.keys(CheckpointRecords.prefix(JobID.fromHexString(active.get()))));
            keys.add(Run.planKey(active.get()));
            acquired.write(Map.of(), keys);
        }
    }
}

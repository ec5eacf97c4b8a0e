package io.moorage.cli.workload.local;

import io.moorage.cli.client.FailedException;
import java.time.Duration;
import java.util.Optional;

/** Renews a job's lease until it is closed, so that the job is stopped if this process or its host vanishes. */
final class Lease implements AutoCloseable {
    static final Duration DURATION = Duration.ofSeconds(30);

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Optional<Thread> thread;

    Lease(BatchJobs jobs, String id, boolean needed) {
        thread = needed
                ? Optional.of(Thread.ofPlatform().daemon().name("lease").start(() -> renew(jobs, id)))
                : Optional.empty();
    }

    private static void renew(BatchJobs jobs, String id) {
        while (true) {
            try {
                Thread.sleep(INTERVAL);
                jobs.renewLease(id);
            } catch (FailedException unreachable) {
                // A new leader starts the lease again, and the command reports a job that is gone.
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    @Override
    public void close() {
        thread.ifPresent(Thread::interrupt);
    }
}

package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Counts a TCP connection as one request, which fails if no instance accepts it. */
final class CountedConnection implements Lease {
    private final Lease lease;
    private final WorkloadCounts counts;
    private final long beganNanos = System.nanoTime();
    private String release = "";
    private boolean counted;

    CountedConnection(Lease lease, WorkloadCounts counts) {
        this.lease = lease;
        this.counts = counts;
    }

    @Override
    public void next(Executor loop, Consumer<Service.Backend> use, Consumer<Rejection> giveUp) {
        lease.next(
                loop,
                backend -> {
                    release = backend.release();
                    use.accept(backend);
                },
                rejection -> {
                    count(rejection.status() >= 500, ReleaseCounts.NO_LATENCY);
                    giveUp.accept(rejection);
                });
    }

    @Override
    public void failed() {
        lease.failed();
    }

    @Override
    public void spareLastInstance() {
        lease.spareLastInstance();
    }

    @Override
    public void connected() {
        count(false, System.nanoTime() - beganNanos);
    }

    @Override
    public void release() {
        count(false, ReleaseCounts.NO_LATENCY);
        lease.release();
    }

    private void count(boolean error, long latencyNanos) {
        if (!counted) {
            counted = true;
            counts.of(release).add(error, latencyNanos);
        }
    }
}

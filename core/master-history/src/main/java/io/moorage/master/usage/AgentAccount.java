package io.moorage.master.usage;

import io.moorage.api.ExecutorKey;
import io.moorage.api.TaskUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The tasks and executors of one agent. Each is charged to the agent and to its workload. */
final class AgentAccount {
    private final Account total = new Account();
    private final Integral capacity = new Integral();
    private final Integral reclaimed = new Integral();
    private final Integral reclaimedInUse = new Integral();
    /** By {@code TaskKey} or {@code ExecutorKey}. */
    private final Map<Record, Holding> holdings = new HashMap<>();

    private @Nullable Quantities resources;
    private @Nullable Quantities volumes;
    private long samplesExpireAt = Long.MAX_VALUE;

    private static final class Holding {
        final Account workload;
        final Quantities size;
        final Quantities lent;

        @Nullable
        Quantities sample;

        Holding(Account workload, Quantities size, Quantities lent) {
            this.workload = workload;
            this.size = size;
            this.lent = lent;
        }
    }

    /** Releases everything and sets the capacity, which is null once the agent is removed. */
    void reset(@Nullable Quantities newResources, long now) {
        List.copyOf(holdings.keySet()).forEach(key -> release(key, now));
        if (resources != null) {
            capacity.change(resources, -1, now);
        }
        if (newResources != null) {
            capacity.change(newResources, 1, now);
        }
        resources = newResources;
    }

    /** Sets the disk that named volumes take on the agent. {@link VolumeCharges} charges it to their roles. */
    void volumes(long mib, long now) {
        if (volumes != null) {
            total.allocate(volumes, Quantities.NONE, true, -1, now);
        }
        volumes = new Quantities(0, 0, (double) mib, 0);
        total.allocate(volumes, Quantities.NONE, true, 1, now);
    }

    /** Sets the reclaimed amounts, and the part of them that revocable work holds. */
    void reclaim(Quantities estimate, Quantities inUse, long now) {
        reclaimed.set(estimate, now);
        reclaimedInUse.set(inUse, now);
    }

    void hold(Record key, Account workload, Quantities size, Quantities lent, long now) {
        var holding = new Holding(workload, workload.request(size), lent);
        var replaced = holdings.put(key, holding);
        if (replaced != null) {
            allocate(key, replaced, -1, now);
        }
        allocate(key, holding, 1, now);
    }

    void release(Record key, long now) {
        var holding = holdings.remove(key);
        if (holding != null) {
            allocate(key, holding, -1, now);
        }
    }

    /** Replaces all measurements. Each counts until the next report, the end of its task, or its expiry. */
    void measure(List<TaskUsage> samples, long expireAt, long now) {
        holdings.values().forEach(holding -> sample(holding, null, now));
        for (var sample : samples) {
            var holding = holdings.get(sample.task());
            if (holding != null) {
                sample(holding, Quantities.of(sample), now);
            }
        }
        samplesExpireAt = expireAt;
    }

    /** Returns the usage since the last call. */
    AgentUsage take(long now) {
        if (now >= samplesExpireAt) {
            measure(List.of(), Long.MAX_VALUE, now);
        }
        return new AgentUsage(
                capacity.take(now).quantities(),
                total.take(now),
                reclaimed.take(now).quantities(),
                reclaimedInUse.take(now).quantities());
    }

    boolean isEmpty() {
        return resources == null && holdings.isEmpty();
    }

    private void allocate(Record key, Holding holding, int sign, long now) {
        sample(holding, null, now);
        total.allocate(holding.size, holding.lent, key instanceof ExecutorKey, sign, now);
        holding.workload.allocate(holding.size, holding.lent, key instanceof ExecutorKey, sign, now);
    }

    private void sample(Holding holding, @Nullable Quantities next, long now) {
        count(holding, -1, now);
        holding.sample = next;
        count(holding, 1, now);
    }

    private void count(Holding holding, int sign, long now) {
        var sample = holding.sample;
        if (sample != null) {
            total.measure(holding.size, sample, sign, now);
            holding.workload.measure(holding.size, sample, sign, now);
        }
    }
}

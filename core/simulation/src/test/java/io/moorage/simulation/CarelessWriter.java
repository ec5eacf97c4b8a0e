package io.moorage.simulation;

import io.moorage.api.Filters;
import io.moorage.api.VolumeMount;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.volume.VolumeUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * A scheduler that ignores the state of its volume and tries every agent, so that only the master and agents protect the data.
 *
 * @param uses its claims, which it declares at each subscription and request
 */
record CarelessWriter(KeepRunning keeper, Supplier<VolumeMount> mount, Supplier<List<VolumeUse>> uses)
        implements SchedulerFactory {
    @Override
    public SchedulerDescription describe() {
        return keeper.describe();
    }

    @Override
    public Scheduler create(Start start) {
        var inner = keeper.create(start);
        return delivery -> {
            var random = new SplittableRandom(delivery.entropy());
            var calls = new ArrayList<SchedulerCall>();
            if (delivery.event() instanceof SchedulerEvent.Subscribed
                    || delivery.event() instanceof SchedulerEvent.Requested) {
                calls.add(new SchedulerCall.ClaimVolumes(true, List.of(), uses.get()));
            }
            inner.on(delivery).calls().stream()
                    .filter(call -> !(call instanceof SchedulerCall.Revive))
                    .map(call -> rewrite(call, new Filters(Duration.ofMillis(random.nextLong(2_000, 6_000)))))
                    .forEach(calls::add);
            return new Batch(calls);
        };
    }

    private SchedulerCall rewrite(SchedulerCall call, Filters filters) {
        if (call instanceof SchedulerCall.Accept accept
                && accept.operations().getFirst() instanceof SchedulerCall.Launch launch) {
            var tasks = launch.tasks().stream()
                    .map(task -> task.toBuilder().volumes(List.of(mount.get())).build())
                    .toList();
            return new SchedulerCall.Accept(accept.offerIds(), List.of(new SchedulerCall.Launch(tasks)), filters);
        }
        return call instanceof SchedulerCall.Decline decline
                ? new SchedulerCall.Decline(decline.offerIds(), filters)
                : call;
    }
}

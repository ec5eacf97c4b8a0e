package io.moorage.service.discovery;

import io.moorage.api.TaskId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.Instance;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Delays the kill of an instance until the agents' forwarders and templates no longer use its addresses. Nothing is stored,
 * so a new leader asks again.
 */
final class Withdrawals implements EngineListener {
    private final ServiceEngine engine;
    private final Map<TaskId, Instant> waitUntil = new HashMap<>();
    private final List<IoCall> unsent = new ArrayList<>();

    Withdrawals(ServiceEngine engine) {
        this.engine = engine;
        engine.state().listen(this);
    }

    /** Returns whether the kill of a stopping instance must wait. The first call starts the wait. */
    boolean pending(Instance instance, Instant now) {
        return now.isBefore(waitUntil.computeIfAbsent(instance.taskId(), id -> start(instance, now)));
    }

    /** The instances of a removed app have no successors, so a wait would save no request. */
    private Instant start(Instance instance, Instant now) {
        var addresses = engine.state()
                .app(instance.appId())
                .filter(app -> app.definition().instances() > 0
                        && instance.serving().workingSince().isPresent())
                .map(app -> AppAddresses.of(InstanceAddress.of(engine.state(), app, instance)))
                .orElse(List.of());
        if (addresses.isEmpty()) {
            return Instant.MIN;
        }
        unsent.add(new IoCall.AwaitWithdrawal(
                instance.taskId().value(), instance.appId().value(), addresses));
        return now.plus(IoCall.AwaitWithdrawal.TIMEOUT);
    }

    void on(IoEvent event) {
        if (event instanceof IoEvent.Withdrawn withdrawn) {
            var id = new TaskId(withdrawn.id());
            waitUntil.replace(id, Instant.MIN);
            engine.state().instance(id).ifPresent(instance -> engine.replan(instance.appId()));
        }
    }

    @Override
    public void instanceChanged(Optional<Instance> before, Optional<Instance> after) {
        before.filter(any -> after.filter(Instance::stopping).isEmpty())
                .ifPresent(one -> waitUntil.remove(one.taskId()));
    }

    void flush(Turn turn) {
        unsent.forEach(turn::io);
        unsent.clear();
    }
}

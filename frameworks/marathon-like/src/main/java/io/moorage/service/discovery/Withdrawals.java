package io.moorage.service.discovery;

import io.moorage.api.TaskId;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.ScaledDownInstances;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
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
    private final ForwardedConnections connections;
    private final boolean masterAwaits;
    private boolean recovered;

    Withdrawals(ServiceEngine engine, ForwardedConnections connections, boolean masterAwaits) {
        this.masterAwaits = masterAwaits;
        this.engine = engine;
        this.connections = connections;
        engine.state().listen(this);
    }

    /** Returns whether the kill of a stopping instance must wait. The first call starts the wait. */
    boolean pending(Instance instance, Instant now) {
        if (!isScaledDown(instance)) {
            return awaitsAgents(instance, now);
        }
        // An agent that has not reconnected cannot be asked. The wait covers the connections that are too new for a
        // count.
        return !recovered
                || awaitsAgents(instance, now)
                || connections.uses(instance.appId(), addresses(instance), now);
    }

    /** Notes that every agent has reconnected to this leader, or is unreachable. */
    void recovered() {
        recovered = true;
    }

    private boolean isScaledDown(Instance instance) {
        return new ScaledDownInstances(engine.state()).includes(instance);
    }

    private boolean awaitsAgents(Instance instance, Instant now) {
        return masterAwaits && now.isBefore(waitUntil.computeIfAbsent(instance.taskId(), id -> start(instance, now)));
    }

    /** The instances of a removed app have no successors, so a wait would save no request. */
    private List<Address> addresses(Instance instance) {
        return engine.state()
                .app(instance.appId())
                .filter(app -> app.definition().instances() > 0
                        && instance.serving().workingSince().isPresent())
                .map(app -> AppAddresses.of(InstanceAddress.of(engine.state(), app, instance)))
                .orElse(List.of());
    }

    private Instant start(Instance instance, Instant now) {
        var addresses = addresses(instance);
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
            // The timeout may be that of an earlier wait, from before the instance returned to service.
            if (withdrawn.confirmed()
                    || engine.state().instance(id).filter(this::isScaledDown).isEmpty()) {
                waitUntil.replace(id, Instant.MIN);
            }
            engine.state().instance(id).ifPresent(instance -> engine.replan(instance.appId()));
        }
    }

    @Override
    public void appChanged(Optional<App> before, Optional<App> after) {
        before.filter(removed -> after.isEmpty()).ifPresent(removed -> connections.remove(removed.id()));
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

package io.moorage.engine.state;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OperationId;
import io.moorage.api.PluginId;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.link.PluginTraits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A framework that the registry knows.
 *
 * @param plugin whose framework this is; absent for one that speaks over the wire
 * @param failoverDeadline when it is torn down unless it returns; absent while it is connected
 * @param tornDownAt present once it is over; agents that still report its tasks are told to end them
 * @param operations whose status it has not acknowledged, the oldest first
 */
public record DecidedFramework(
        FrameworkId id,
        FrameworkInfo info,
        Optional<PluginId> plugin,
        Optional<Instant> failoverDeadline,
        Optional<Instant> tornDownAt,
        List<FinishedOperation> operations) {
    /** Operations of one framework whose status is not acknowledged; beyond it, none with an id is done. */
    public static final int OPERATIONS_MAX = 1_000;

    public DecidedFramework {
        // A page of a master that knows of none leaves them out, and a codec then gives null.
        operations = operations == null ? List.of() : List.copyOf(operations);
    }

    DecidedFramework disconnected(Instant deadline) {
        return new DecidedFramework(id, info, plugin, Optional.of(deadline), Optional.empty(), operations);
    }

    DecidedFramework tornDown(Instant at) {
        return new DecidedFramework(id, info, plugin, Optional.empty(), Optional.of(at), List.of());
    }

    /** An id names the last operation that had it. */
    DecidedFramework finished(FinishedOperation operation) {
        var all = new ArrayList<>(acknowledged(operation.status().operationId()).operations);
        all.add(operation);
        return new DecidedFramework(id, info, plugin, failoverDeadline, tornDownAt, all);
    }

    DecidedFramework acknowledged(OperationId operationId) {
        var left = operations.stream()
                .filter(operation -> !operation.status().operationId().equals(operationId))
                .toList();
        return new DecidedFramework(id, info, plugin, failoverDeadline, tornDownAt, left);
    }

    /** The operation of that id, if its status is not acknowledged. */
    public Optional<FinishedOperation> operation(OperationId operationId) {
        return operations.stream()
                .filter(operation -> operation.status().operationId().equals(operationId))
                .findFirst();
    }

    /** Returns whether this is a plugin that separates the workloads of tenants. */
    public boolean servesTenants() {
        return plugin.isPresent() && Tenancy.declaredBy(info);
    }

    /** Returns what its plugin has declared about its workloads and routes. */
    public PluginTraits traits() {
        return PluginTraits.of(plugin, info);
    }
}

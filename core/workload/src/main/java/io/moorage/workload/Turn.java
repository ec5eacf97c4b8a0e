package io.moorage.workload;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerCall.TaskReference;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.mount.KnownVolumes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The context for handling one event: its time, its randomness and the calls collected so far. A turn is confined to
 * one thread and is not reused.
 */
@Stable
public final class Turn {
    private final Instant now;
    private final Entropy entropy;
    private final Requester caller;
    private final int launchesMax;
    private final List<SchedulerCall> calls = new ArrayList<>();
    private boolean foreign;
    private Optional<KnownVolumes> volumes = Optional.empty();

    public Turn(Delivery delivery) {
        this(delivery, RoundLimit.NONE);
    }

    Turn(Delivery delivery, int launchesMax) {
        this(
                delivery.now(),
                delivery.entropy(),
                delivery.event() instanceof SchedulerEvent.Requested requested
                        ? requested.request().caller()
                        : Requester.UNRESTRICTED,
                launchesMax);
        foreign = delivery.event() instanceof SchedulerEvent.Requested requested
                && !requested.request().path().startsWith("/moorage/")
                && !requested.request().headers().containsKey(Request.NATIVE_CLIENT_HEADER);
    }

    public Turn(Instant time, long randomBits) {
        this(time, randomBits, Requester.UNRESTRICTED, RoundLimit.NONE);
    }

    private Turn(Instant time, long randomBits, Requester caller, int launchesMax) {
        this.launchesMax = launchesMax;
        this.caller = caller;
        // Times are stored and shown in milliseconds; what is compared must be what is stored.
        now = time.truncatedTo(ChronoUnit.MILLIS);
        entropy = new Entropy(randomBits);
    }

    /** Returns the time of the event, truncated to milliseconds. */
    public Instant now() {
        return now;
    }

    /** Returns the caller if the event is an HTTP request, and an unrestricted one otherwise. */
    public Requester caller() {
        return caller;
    }

    /**
     * Returns the number of tasks at which an offer round stops in this turn. It is {@link Integer#MAX_VALUE} until the
     * master drops a launch because its offers were taken back.
     */
    public int launchesMax() {
        return launchesMax;
    }

    /**
     * Returns whether the event is a request of another system's client to that system's API. Such a client may use the name of
     * one of Moorage's fields for its own purpose.
     */
    public boolean fromForeignClient() {
        return foreign;
    }

    /** Returns the named volumes of the framework's roles. All turns of a {@link TurnScheduler} return the same object. */
    @Experimental
    public KnownVolumes volumes() {
        return volumes.orElseGet(KnownVolumes::new);
    }

    /**
     * Returns a turn for a request that an earlier turn has deferred. It has the request's caller, and collects its own calls.
     *
     * @since 0.6
     */
    @Experimental
    public Turn resume(SchedulerEvent.Requested requested) {
        return new Turn(new Delivery(now, HexFormat.fromHexDigitsToLong(entropy.hex()), requested)).with(volumes());
    }

    /** Returns a turn for reading the workloads of all roles. Its calls are discarded. */
    Turn unrestricted() {
        return new Turn(now, 0).with(volumes());
    }

    Turn with(KnownVolumes known) {
        volumes = Optional.of(known);
        return this;
    }

    public Entropy entropy() {
        return entropy;
    }

    /** Adds a call to the batch. Calls are applied together, in the order in which they were added. */
    public void call(SchedulerCall call) {
        calls.add(call);
    }

    /** Adds a call that streams a response, sends an HTTP request or publishes metrics. */
    public void io(IoCall call) {
        call(new SchedulerCall.Io(call));
    }

    public void kill(LaunchedTask task) {
        task.taskIds().forEach(id -> kill(id, Optional.of(task.agentId())));
    }

    public void kill(TaskId taskId, Optional<AgentId> agentId) {
        call(new Kill(taskId, agentId, Optional.empty()));
    }

    /**
     * Requests the state of the given tasks. Does nothing for an empty collection, because Mesos treats an empty list
     * as all tasks.
     */
    public void reconcile(Collection<? extends LaunchedTask> tasks) {
        if (!tasks.isEmpty()) {
            var references = new ArrayList<TaskReference>(tasks.size());
            tasks.forEach(task ->
                    task.taskIds().forEach(id -> references.add(new TaskReference(id, Optional.of(task.agentId())))));
            call(new Reconcile(references));
        }
    }

    public Batch toBatch() {
        return new Batch(calls);
    }
}

package io.moorage.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.IoListener;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall.Respond;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerEvent.Requested;
import io.moorage.api.scheduler.Start;
import io.moorage.api.volume.VolumeUse;
import io.moorage.workload.clock.ClockCorrection;
import io.moorage.workload.clock.StoredTime;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.mount.ClaimReporter;
import io.moorage.workload.mount.KnownVolumes;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A base class for schedulers that handle each event in one {@link Turn}. It dispatches the event or HTTP request,
 * calls {@link #settle} and returns the collected batch. The host calls it from one thread at a time, and no method may
 * block.
 */
@Stable
public abstract class TurnScheduler implements Scheduler, IoListener {
    /** The path prefix of explain requests forwarded by the master. The plugin ID and workload ID follow it. */
    public static final String EXPLAIN_PATH = "/moorage/v1/explain/work/";

    /** The path prefix of the master's requests about volumes; see {@link #answerVolumes}. */
    public static final String VOLUMES_PATH = "/moorage/internal/volumes/";

    /** The path of the master's request to declare the stored workloads again, because the launch policy has changed. */
    public static final String POLICY_PATH = "/moorage/internal/launch-policy";

    /** A week, as Marathon's and Chronos' default. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofDays(7);

    private static final SchedulerEvent CORRECTION_CONTINUES = new SchedulerEvent.TimerFired(ClockCorrection.TIMER);

    private final Logger log = System.getLogger(getClass().getName());
    private final KnownVolumes volumes = new KnownVolumes();
    private final RoundLimit roundLimit = new RoundLimit();
    private final ClockCorrection clock = new ClockCorrection();
    private final List<TurnParticipant> participants = new ArrayList<>();

    @SuppressWarnings("this-escape") // The routes are first called in a turn.
    private final ChildRequests children =
            new ChildRequests(this::answer, this instanceof OwnerAware owned ? Optional.of(owned) : Optional.empty());

    /**
     * Describes a framework in role {@code *} with a failover timeout of one week.
     *
     * @param pathPrefixes the HTTP path prefixes to forward to the scheduler
     */
    public static SchedulerDescription describe(String name, List<String> pathPrefixes) {
        return describe(name, pathPrefixes, Set.of());
    }

    /** Describes such a framework with additional capabilities. */
    public static SchedulerDescription describe(
            String name, List<String> pathPrefixes, Set<FrameworkCapability> additional) {
        var capabilities = new HashSet<>(additional);
        Collections.addAll(
                capabilities,
                FrameworkCapability.PARTITION_AWARE,
                FrameworkCapability.TASK_KILLING_STATE,
                FrameworkCapability.RESERVATION_REFINEMENT);
        var framework = new FrameworkInfo(name, "", List.of(Role.DEFAULT), FAILOVER_TIMEOUT, capabilities, "", "");
        return new SchedulerDescription(framework, pathPrefixes).withLabel(ClusterVolume.LABEL, "true");
    }

    @Override
    public final Batch on(Delivery delivery) {
        var turn = new Turn(delivery, roundLimit.launchesMax()).with(volumes);
        if (delivery.event() instanceof Requested requested) {
            respond(turn, requested);
        } else if (!delivery.event().equals(CORRECTION_CONTINUES)
                && !children.take(delivery.event())
                && !volumes.take(delivery.event())
                && participants.stream().noneMatch(participant -> participant.take(turn, delivery.event()))) {
            if (delivery.event() instanceof SchedulerEvent.Subscribed && this instanceof AdmittedWorkloads stored) {
                turn.call(stored.declaration());
            }
            on(turn, delivery.event());
            if (delivery.event() instanceof SchedulerEvent.Subscribed) {
                workloadsWithVolumes()
                        .ifPresent(ids -> turn.call(volumes.claims().all(ids, id -> volumeUses(turn, id))));
            }
        }
        settleAll(turn);
        var batch = turn.toBatch();
        roundLimit.observe(delivery.event(), batch);
        return clock.addWrites(batch, turn.now());
    }

    @Override
    public final Batch onIo(IoDelivery delivery) {
        return runInTurn(delivery.now(), delivery.entropy(), turn -> {
            if (participants.stream().noneMatch(participant -> participant.take(turn, delivery.event()))) {
                onIoEvent(turn, delivery.event());
            }
        });
    }

    /** Adds a participant to every turn. Call it in the constructor. */
    @Experimental
    protected final void addParticipant(TurnParticipant participant) {
        participants.add(participant);
    }

    private void settleAll(Turn turn) {
        settle(turn);
        participants.forEach(participant -> participant.settle(turn));
        volumes.claims().changes(id -> volumeUses(turn, id)).ifPresent(turn::call);
        children.settle(turn);
        volumes.endTurn();
    }

    /**
     * Returns the IDs of all workloads that may mount named volumes, or empty if the scheduler does not claim volumes.
     *
     * @since 0.6
     */
    @Experimental
    protected Optional<Collection<String>> workloadsWithVolumes() {
        return Optional.empty();
    }

    /**
     * Returns a workload's claims on named volumes, which are none if the ID is unknown. It is called after each subscription, and
     * for the IDs that {@link #volumeClaims} was given.
     *
     * @since 0.6
     */
    @Experimental
    protected List<VolumeUse> volumeUses(Turn turn, String id) {
        return List.of();
    }

    /**
     * Returns the object to tell when a workload changes other than through the routes of its kind.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Javadoc allows this tag on a method.
    protected final ClaimReporter volumeClaims() {
        return volumes.claims();
    }

    /** Runs an action in a turn of its own, for callbacks such as those of {@link io.moorage.api.scheduler.StateLimitListener}. */
    protected final Batch runInTurn(Instant now, long entropy, Consumer<Turn> action) {
        var turn = new Turn(now, entropy).with(volumes);
        action.accept(turn);
        settleAll(turn);
        return clock.addWrites(turn.toBatch(), turn.now());
    }

    /**
     * Returns the state to load, in which the given times are corrected for steps of the clock. Call it once, in the
     * constructor.
     */
    @Experimental
    protected final SortedMap<String, Blob> correctedState(Start start, List<StoredTime> times) {
        return clock.correct(start, times);
    }

    /** Returns warnings about the caller's workloads that have times in the future, for {@code moor doctor}. */
    protected List<String> clockWarnings(Turn turn) {
        return List.of();
    }

    /** Handles the result of a {@link Turn#io} call. By default, it is ignored. */
    protected void onIoEvent(Turn turn, IoEvent event) {}

    /**
     * Lets the scheduler open a stream for a request, or respond in a later turn.
     *
     * @return whether the scheduler has taken the request, in which case {@link #answer} is not called
     */
    protected boolean takeRequest(Turn turn, Requested requested) {
        return false;
    }

    /** Handles any event other than an HTTP request. Exceptions propagate to the host, which reports them. */
    protected abstract void on(Turn turn, SchedulerEvent event);

    /** Handles an HTTP request. If this method throws, the exception is logged and {@link #failure()} is sent. */
    protected abstract Response answer(Turn turn, Request request);

    /** Returns the response to send when {@link #answer} throws unexpectedly. */
    protected abstract Response failure();

    /** Acts on the turn's changes and stores them. Called at the end of every turn, even after a failed request. */
    protected abstract void settle(Turn turn);

    /**
     * Explains why a workload is waiting, in the format of {@link io.moorage.workload.offer.WaitingWork}. Returns empty
     * if the ID is unknown.
     */
    protected Optional<JsonNode> waiting(Turn turn, String id) {
        return Optional.empty();
    }

    /** Returns the caller's stored workloads that violate the launch policy, with the reasons, for {@code moor doctor}. */
    protected Map<String, String> violations(Turn turn) {
        return this instanceof AdmittedWorkloads stored ? stored.violationsFor(turn.caller()) : Map.of();
    }

    /**
     * Responds to the master's requests about persistent volumes, usually with {@code VolumeRoutes}. Without this, {@code
     * moor volume} shows no workloads for the scheduler's volumes, and restoring a backup does not reattach newer ones.
     */
    protected Response answerVolumes(Turn turn, Request request) {
        return Answer.message(404, "This scheduler does not report its volumes.");
    }

    private Response explain(Turn turn, String rest) {
        var id = rest.substring(rest.indexOf('/') + 1); // the first segment is the plugin
        if (id.isEmpty()) {
            var json = JsonText.object();
            violations(turn).forEach(json.putObject("violations")::put);
            limitWarnings().forEach(json.putArray("limits")::add);
            var warnings = json.putObject("clock")
                    .put("nowMillis", turn.now().toEpochMilli())
                    .putArray("warnings");
            clock.warning(turn.now()).ifPresent(warnings::add);
            clockWarnings(turn).forEach(warnings::add);
            return Answer.json(200, json);
        }
        return waiting(turn, id)
                .map(work -> Answer.json(200, work))
                .orElseGet(() -> Answer.message(404, "No workload with id '%s' exists.".formatted(id)));
    }

    /** Returns a warning for each limit that is nearly reached, which {@code moor doctor} shows. */
    protected Stream<String> limitWarnings() {
        return Stream.empty();
    }

    private void respond(Turn turn, Requested requested) {
        var request = requested.request();
        try {
            if (request.path().startsWith(EXPLAIN_PATH)) {
                turn.call(new Respond(
                        requested.requestId(), explain(turn, request.path().substring(EXPLAIN_PATH.length()))));
            } else if (request.path().startsWith(VOLUMES_PATH)) {
                turn.call(new Respond(requested.requestId(), answerVolumes(turn, request)));
            } else if (request.path().startsWith(IoCall.CallChild.PATH)) {
                children.handle(turn, requested)
                        .ifPresent(inner -> respond(turn, new Requested(requested.requestId(), inner)));
            } else if (request.path().equals(POLICY_PATH)) {
                if (this instanceof AdmittedWorkloads stored) {
                    turn.call(stored.declaration());
                }
                turn.call(new Respond(requested.requestId(), Answer.json(200, JsonText.object())));
            } else if (!takeRequest(turn, requested)) {
                turn.call(new Respond(requested.requestId(), answer(turn, request)));
            }
        } catch (RuntimeException e) {
            log.log(Level.ERROR, "Request %s failed.".formatted(request.path()), e);
            turn.call(new Respond(requested.requestId(), failure()));
        }
    }
}

package io.moorage.workload.notify;

import io.moorage.api.Blob;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.scheduler.WebhookGrant;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnParticipant;
import io.moorage.workload.spec.NotifySpec;
import io.moorage.workload.spec.NotifySpec.Event;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StateWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sends the notifications of one scheduler's workloads. It polls the workloads that have {@code notify}, and a scheduler
 * may also report results as they occur. A notification is stored in the turn that causes it, so a repeat has the same ID.
 */
@Experimental
public final class Notifier implements TurnParticipant {

    /** The start of the keys of its stored records, which the scheduler must leave alone. */
    public static final String KEY_PREFIX = "moorage.notify:";

    static final int POLLED_MAX = 250;

    private static final System.Logger LOG = System.getLogger(Notifier.class.getName());
    private static final String WATCH = KEY_PREFIX + "watch:";
    private static final String MESSAGE = KEY_PREFIX + "message:";
    private static final String TIMER = "moorage.notify";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final StateWriter writer = new StateWriter();
    private final WebhookOutbox outbox = new WebhookOutbox(MESSAGE, writer, this::attempted);
    private final NavigableMap<String, Watch> watches = new TreeMap<>();
    private final Set<String> submitted = new TreeSet<>();
    private BiFunction<Turn, String, Optional<Observation>> observer = (turn, id) -> Optional.empty();
    private String lastPolled = "";
    private boolean timerSet;

    /**
     * Loads the stored records. Pass the result to the scheduler's {@code addParticipant}.
     *
     * @param workloads returns the condition of a workload, or empty if it no longer exists
     */
    public TurnParticipant start(Start start, BiFunction<Turn, String, Optional<Observation>> workloads) {
        observer = workloads;
        var reader = new StateReader(
                Watch.VERSION,
                (key, error) ->
                        LOG.log(System.Logger.Level.WARNING, "Skipping stored record ''{0}'': {1}", key, error));
        reader.readJson(
                records(start, WATCH),
                (key, json) -> watches.put(key.substring(WATCH.length()), Watch.read(json, start.now())));
        // Retrying at once makes the delays independent of the previous leader's clock.
        reader.readJson(
                records(start, MESSAGE),
                (key, json) -> outbox.restore(json.put("notBefore", start.now().toEpochMilli())));
        return this;
    }

    private static Map<String, Blob> records(Start start, String prefix) {
        return start.state().subMap(prefix, prefix + Character.MAX_VALUE);
    }

    /** Takes note that a workload was created or updated. */
    public void watch(String kind, String id, Role role, Optional<NotifySpec> spec) {
        if (spec.isEmpty()) {
            forget(id);
            return;
        }
        var watch = watches.compute(
                id, (same, old) -> old != null && old.role.equals(role) ? old : new Watch(kind, role, spec.get()));
        if (!watch.spec.equals(spec.get())) {
            watch.spec = spec.get();
            watch.resend |= watch.error.isPresent();
            watch.error = Optional.empty();
        }
        writer.put(WATCH + id, watch::write);
        submitted.add(id);
    }

    /**
     * Sets the named volumes whose problems are reported as the event {@code failure}. Call it after {@link #watch}.
     *
     * @param names consumed only if the workload has {@code notify}
     */
    public void watchVolumes(String id, Stream<String> names) {
        Optional.ofNullable(watches.get(id)).ifPresent(watch -> watch.volumes.follow(names));
    }

    /** Returns the names that {@link #watchVolumes} has set. */
    public Set<String> watchedVolumes(String id) {
        return Optional.ofNullable(watches.get(id))
                .map(watch -> watch.volumes.names())
                .orElse(Set.of());
    }

    /** Takes note that a workload was removed. Its stored notifications are still delivered. */
    public void forget(String id) {
        if (watches.remove(id) != null) {
            writer.delete(WATCH + id);
        }
    }

    /** Reports that a run or deployment has just failed or succeeded, which polling could miss. */
    public void finished(Turn turn, String id, Observation result) {
        update(turn, id, watch -> watch.finished(result, turn.now()));
    }

    /**
     * Reports that a workload has just lost data, as the event {@code failure}.
     *
     * @param consequence a sentence on what happens to the workload next
     */
    public void lostData(Turn turn, String id, String cause, String consequence) {
        update(turn, id, watch -> {
            watch.dataLoss = Optional.of(cause);
            return List.of(new Alert(Event.FAILURE, "has lost data", cause + " " + consequence, Optional.empty()));
        });
    }

    /**
     * Reports skipped runs as the event {@code waiting}, unless the schedule resumes within {@code waitingSeconds}.
     *
     * @param first when the first skipped run was due
     * @param resumes when the next run is due, or {@link Instant#MAX} for never
     */
    public void missedRuns(Turn turn, String id, Instant first, Instant resumes, String cause) {
        update(
                turn,
                id,
                watch -> first.plus(watch.spec.waiting()).isAfter(resumes)
                        ? List.of()
                        : List.of(new Alert(Event.WAITING, "has missed runs", cause, Optional.empty())));
    }

    /** Returns the settings of a workload that has some. */
    public Optional<NotifySpec> spec(String id) {
        return Optional.ofNullable(watches.get(id)).map(watch -> watch.spec);
    }

    /** Returns why the workload's last notification failed, unless one has been delivered since. */
    public Optional<String> error(String id) {
        return Optional.ofNullable(watches.get(id)).flatMap(watch -> watch.error);
    }

    @Override
    public boolean take(Turn turn, SchedulerEvent event) {
        if (!(event instanceof SchedulerEvent.TimerFired timer && timer.name().equals(TIMER))) {
            return false;
        }
        timerSet = false;
        var ids = watches.tailMap(lastPolled, false).keySet().stream()
                .limit(POLLED_MAX)
                .toList();
        lastPolled = ids.size() < POLLED_MAX ? "" : ids.getLast();
        ids.forEach(id -> poll(turn, id, false));
        return true;
    }

    @Override
    public boolean take(Turn turn, IoEvent event) {
        return outbox.take(turn, event);
    }

    @Override
    public void settle(Turn turn) {
        submitted.forEach(id -> {
            resend(turn, id);
            poll(turn, id, true);
        });
        submitted.clear();
        outbox.send(turn, source -> watchOf(source).map(Notifier::destination));
        if (!timerSet && (!watches.isEmpty() || outbox.wakeAt().isPresent())) {
            timerSet = true;
            turn.call(new SchedulerCall.SetTimer(TIMER, turn.now().plus(POLL_INTERVAL)));
        }
        writer.flush(turn);
    }

    /** Sends the newest notification with the changed settings, if it has failed with the earlier ones. */
    private void resend(Turn turn, String id) {
        var watch = watches.get(id);
        if (watch != null && watch.resend) {
            watch.resend = false;
            watch.newest.ifPresent(alert ->
                    outbox.replace(source(watch, id), destination(watch), body(turn, watch, id, alert), turn.now()));
        }
    }

    private void poll(Turn turn, String id, boolean resubmitted) {
        observer.apply(turn, id)
                .ifPresentOrElse(
                        seen -> update(turn, id, watch -> {
                            if (resubmitted) {
                                watch.resubmitted(seen);
                            }
                            var alerts = new ArrayList<>(watch.volumes.observe(turn, watch.role));
                            alerts.addAll(watch.observe(seen, turn.now()));
                            return alerts;
                        }),
                        () -> forget(id));
    }

    private void update(Turn turn, String id, Function<Watch, List<Alert>> step) {
        var watch = watches.get(id);
        if (watch == null) {
            return;
        }
        var before = watch.write();
        var spec = watch.spec;
        for (var alert : step.apply(watch)) {
            if (spec.includes(alert.event())) {
                watch.newest = Optional.of(alert);
                outbox.add(
                        source(watch, id),
                        watch.role,
                        Optional.of(destination(watch)),
                        body(turn, watch, id, alert),
                        turn.now());
            }
        }
        if (!before.equals(watch.write())) {
            writer.put(WATCH + id, watch::write);
        }
    }

    private static String body(Turn turn, Watch watch, String id, Alert alert) {
        return new NotificationBody(watch.kind, id, watch.role).write(turn, watch.spec.format(), alert);
    }

    private static WebhookOutbox.Destination destination(Watch watch) {
        return new WebhookOutbox.Destination(
                watch.spec.url(), new WebhookGrant(watch.role, watch.spec.secret(), false));
    }

    /** Includes the role, because another tenant may reuse the ID while a notification is pending. A role has no spaces. */
    private static String source(Watch watch, String id) {
        return watch.role.value() + " " + id;
    }

    private static String idOf(String source) {
        return source.substring(source.indexOf(' ') + 1);
    }

    private Optional<Watch> watchOf(String source) {
        return Optional.ofNullable(watches.get(idOf(source)))
                .filter(watch -> source(watch, idOf(source)).equals(source));
    }

    private void attempted(String source, Optional<String> error) {
        var id = idOf(source);
        error.ifPresent(
                cause -> LOG.log(System.Logger.Level.WARNING, "A notification about ''{0}'' failed: {1}", id, cause));
        watchOf(source).filter(watch -> !watch.error.equals(error)).ifPresent(watch -> {
            watch.error = error;
            writer.put(WATCH + id, watch::write);
        });
    }
}

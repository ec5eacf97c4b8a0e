package io.moorage.service.engine.stored;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.moorage.api.AgentId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.task.CutOffStop;
import io.moorage.framework.state.Required;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.mount.VolumeKey;
import io.moorage.workload.offer.AgentOffer;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * One launch of an app, from its acceptance to its last status. The record is put beside the Accept.
 *
 * @param version of the app when it was launched
 * @param attributes of its agent, as texts; what constraints of later launches compare with
 * @param checked whether it has a health check, so that running alone does not mean that it works
 */
public record Instance(
        TaskId taskId,
        AppId appId,
        Instant version,
        Instant configVersion,
        @JsonUnwrapped Place place,
        @Required boolean checked,
        Instant stagedAt,
        Optional<Instant> startedAt,
        Condition condition,
        Optional<Boolean> healthy,
        Optional<Instant> unreachableSince,
        @JsonUnwrapped InstanceDetails details,
        @JsonUnwrapped Serving serving)
        implements LaunchedTask {

    /** The key of {@link #index} among the attributes of its place. */
    public static final String INDEX = "@instance";

    private static final String CUT_OFF_STOP = "@stopWhenCutOff";

    /** How far it has come. The order is the one in which victims are chosen. */
    public enum Condition {
        UNREACHABLE,
        STAGING,
        STARTING,
        RUNNING
    }

    /** Where it runs. */
    public record Place(
            AgentId agentId,
            String host,
            String ip,
            @Required List<Integer> ports,
            @Required SortedMap<String, String> attributes) {
        public Place {
            ports = List.copyOf(ports);
            attributes = attributes.isEmpty()
                    ? Collections.emptySortedMap()
                    : Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        }

        /** Records the label that the instance's tasks get. */
        public Place with(CutOffStop stop) {
            if (stop.delay().isEmpty()) {
                return this;
            }
            var changed = new TreeMap<>(attributes);
            changed.put(CUT_OFF_STOP, stop.text());
            return new Place(agentId, host, ip, ports, changed);
        }

        public Optional<String> region() {
            return Optional.ofNullable(attributes.get(AgentOffer.REGION));
        }

        public Optional<String> zone() {
            return Optional.ofNullable(attributes.get(AgentOffer.ZONE));
        }

        /** Returns the attributes together with the hostname. */
        public Map<String, String> location() {
            var location = new HashMap<>(attributes);
            location.put(AgentOffer.HOSTNAME, host);
            return location;
        }
    }

    @Override
    public AgentId agentId() {
        return place.agentId();
    }

    /** Returns Marathon's instance ID. */
    public String id() {
        return AppId.instanceOf(taskId.value());
    }

    /** Returns its index, if it was launched with writable or own named volumes. */
    public Optional<Integer> index() {
        return Optional.ofNullable(place.attributes().get(INDEX)).map(Integer::valueOf);
    }

    /** Returns what its tasks' label says. */
    public CutOffStop cutOffStop() {
        var text = place.attributes().get(CUT_OFF_STOP);
        return text == null ? CutOffStop.NEVER : CutOffStop.parse(text);
    }

    /** Returns whether its successor under this definition would mount one of its named volumes. */
    public boolean usesVolumeOf(AppDefinition app) {
        return app.spec().forInstance(index().orElse(0)).mounts().stream()
                .anyMatch(mount ->
                        namedVolumes().contains(new VolumeKey(app.roles().role(), mount.name())));
    }

    public boolean isPod() {
        return !details.containers().isEmpty();
    }

    @Override
    public List<TaskId> taskIds() {
        return isPod()
                ? details.containers().stream().map(ContainerState::taskId).toList()
                : List.of(taskId);
    }

    /** Returns the state that clients see. */
    public TaskState state() {
        if (stopping() && !unreachable()) {
            return TaskState.TASK_KILLING;
        }
        return switch (condition) {
            case UNREACHABLE -> TaskState.TASK_UNREACHABLE;
            case STAGING -> TaskState.TASK_STAGING;
            case STARTING -> TaskState.TASK_STARTING;
            case RUNNING -> TaskState.TASK_RUNNING;
        };
    }

    /** Returns the state of one of its tasks. */
    public TaskState state(TaskId task) {
        if (!isPod()) {
            return state();
        }
        return details.containers().stream()
                .filter(container -> container.taskId().equals(task))
                .map(ContainerState::state)
                .filter(own -> own.terminal() || !(stopping() || unreachable()))
                .findFirst()
                .orElseGet(this::state);
    }

    public boolean unreachable() {
        return condition == Condition.UNREACHABLE;
    }

    public boolean running() {
        return condition == Condition.RUNNING;
    }

    /** Returns whether it gets traffic and has passed its latest checks. */
    public boolean works() {
        return serves() && (!checked || healthy.orElse(false));
    }

    /** Returns whether its agent reports a failing health check only to explain a slow start, without counting the failure. */
    public boolean startsSlowly() {
        var results = details.healthResults();
        return !healthy.orElse(true)
                && results.stream().allMatch(result -> result.consecutiveFailures() == 0)
                && results.stream()
                        .anyMatch(result ->
                                !result.alive() && result.lastFailure().isPresent());
    }

    /** Returns whether a check fails that should pass by now. */
    public boolean failsChecks() {
        return (!healthy.orElse(true) && !startsSlowly()) || serving.noLongerReady();
    }

    /** Returns whether it gets traffic. One slow check must not cut off an instance, which may be the only one. */
    public boolean serves() {
        return running() && fitToServe();
    }

    public boolean workedUntilUnreachable() {
        return unreachable() && startedAt.isPresent() && fitToServe();
    }

    private boolean fitToServe() {
        return !stopping()
                && serving.ready()
                && serving.warmingSince().isEmpty()
                && (!checked || healthy.orElse(false) || details.toleratedFailures() > 0);
    }

    public boolean stopping() {
        return serving.stopping();
    }

    /** Returns when a working instance has worked for the given time. */
    public Instant stableAt(int seconds) {
        return serving.workingSince().or(() -> startedAt).orElse(stagedAt).plusSeconds(seconds);
    }

    /** Like {@link #stableAt}, but a sidecar's restart begins the time again, so that one that keeps crashing stops an update. */
    public Instant provenAt(int seconds) {
        return details.live()
                .filter(container -> container.restarts().isPresent())
                .map(container ->
                        container.restarting() ? Instant.MAX : container.since().plusSeconds(seconds))
                .reduce(stableAt(seconds), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    public Instance withServing(Serving changed) {
        return with(place, details, changed);
    }

    public Instance withDetails(InstanceDetails changed) {
        return with(place, changed, serving);
    }

    /** Applies the status of one container. A pod instance runs once all of its live containers do. */
    public Instance withContainer(TaskStatus status) {
        var changed = details.withStatus(taskIds().indexOf(status.taskId()), status);
        boolean runs = changed.live().allMatch(container -> container.state() == TaskState.TASK_RUNNING);
        boolean stages = changed.live().anyMatch(container -> container.state() == TaskState.TASK_STAGING);
        var waiting = stages ? Condition.STAGING : Condition.STARTING;
        return status.state().terminal() && status.state() != TaskState.TASK_FINISHED
                ? withDetails(changed)
                : withDetails(changed)
                        .reached(runs ? Condition.RUNNING : waiting, status.timestamp(), changed.healthy());
    }

    /** Returns an instance on persistent volumes as the user of the named volumes that they will become. */
    public Instance withIndex(int index, AppDefinition app) {
        var attributes = new TreeMap<>(place.attributes());
        attributes.put(INDEX, Integer.toString(index));
        VolumeKey.addTo(
                attributes, app.roles().role(), app.spec().forInstance(index).mounts());
        return with(new Place(place.agentId(), place.host(), place.ip(), place.ports(), attributes), details, serving);
    }

    public Instance withIp(String ip) {
        return with(new Place(place.agentId(), place.host(), ip, place.ports(), place.attributes()), details, serving);
    }

    public Instance asUnreachable(Instant since) {
        return unreachable() ? this : with(Condition.UNREACHABLE, startedAt, healthy, Optional.of(since));
    }

    /** Reachable again, or further than before. A step back is an old status that came late. */
    public Instance reached(Condition now, Instant at, Optional<Boolean> health) {
        if (!unreachable() && now.compareTo(condition) < 0) {
            return this;
        }
        var started = now == Condition.RUNNING ? Optional.of(startedAt.orElse(at)) : startedAt;
        return with(now, started, health.isPresent() ? health : healthy, Optional.empty());
    }

    private Instance with(Place newPlace, InstanceDetails newDetails, Serving newServing) {
        return new Instance(
                taskId,
                appId,
                version,
                configVersion,
                newPlace,
                checked,
                stagedAt,
                startedAt,
                condition,
                healthy,
                unreachableSince,
                newDetails,
                newServing);
    }

    private Instance with(
            Condition changed, Optional<Instant> started, Optional<Boolean> health, Optional<Instant> since) {
        return new Instance(
                taskId,
                appId,
                version,
                configVersion,
                place,
                checked,
                stagedAt,
                started,
                changed,
                health,
                since,
                details,
                serving);
    }

    @Override
    public List<VolumeKey> namedVolumes() {
        return VolumeKey.in(place.attributes());
    }
}

package io.moorage.agent.engine.volumes;

import io.moorage.agent.engine.volumes.VolumeJob.Kind;
import io.moorage.api.AgentId;
import io.moorage.api.VolumeMount.Binding;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy.Phase;
import io.moorage.link.volume.VolumeCopy.SnapshotResult;
import io.moorage.link.volume.VolumeCopy.State;
import io.moorage.link.volume.VolumeCopy.Transfer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides what an agent does with its copies of named volumes. Call {@link #step} after every input, when a task with a
 * volume has terminated, and about once a second. Deterministic; one thread at a time.
 *
 * <p>An uptime is the monotonic time since the host started.
 */
public final class VolumeReconciler {
    private static final int RENEWALS_PER_LEASE = 5;
    private static final int UNANSWERED_MAX = 64;

    private final VolumeEffects effects;
    private final boolean clones;
    private final Map<String, CopyState> copies = new TreeMap<>();
    private final Map<String, NamedVolume> orders = new TreeMap<>();
    private final Set<VolumeJob> running = new LinkedHashSet<>();
    private final Set<VolumeJob> cancelled = new HashSet<>();
    private final TreeMap<Long, Duration> sentAt = new TreeMap<>();
    private Optional<AgentId> self = Optional.empty();
    private Optional<AgentVolumes> reported = Optional.empty();
    private boolean connected;
    private boolean ordersFresh;
    private long reports;

    /**
     * Continues from the records on disk.
     *
     * @param leases the uptimes given to {@link VolumeEffects#enforceLease} since the host started, by directory
     */
    public VolumeReconciler(
            VolumeEffects effects, boolean clones, List<LocalCopy> stored, Map<String, Duration> leases) {
        this.effects = effects;
        this.clones = clones;
        for (var record : stored) {
            var copy = new CopyState(record);
            copy.leaseUntil = leases.getOrDefault(record.directory(), Duration.ZERO);
            if (!record.moveId().isEmpty() && (record.in(Phase.RUNNING) || record.in(Phase.COPIED_AHEAD))) {
                copy.fail("the agent restarted", Duration.ZERO);
            }
            copies.put(record.directory(), copy);
        }
    }

    public void registered(AgentId agentId) {
        self = Optional.of(agentId);
        connected = true;
        ordersFresh = false;
        reported = Optional.empty();
        sentAt.clear();
    }

    public void disconnected() {
        connected = false;
        ordersFresh = false;
    }

    public void ordered(ToAgent.VolumeOrders message) {
        if (!connected) {
            return;
        }
        ordersFresh = true;
        orders.clear();
        message.volumes().forEach(order -> orders.put(order.id(), order));
        for (var copy : copies.values()) {
            var order = orders.get(copy.stored.volume().id());
            if (order != null
                    && copy.stored.state() == State.CURRENT
                    && ReconcilePass.holds(self.orElseThrow(), order, copy.stored)) {
                renew(copy, order.settings().lease(), Optional.ofNullable(sentAt.get(message.report())));
            }
        }
        sentAt.headMap(Math.min(message.report(), reports)).clear();
    }

    /** Adds the saved copy of a destroyed persistent volume. */
    public void retained(LocalCopy copy) {
        copies.putIfAbsent(copy.directory(), new CopyState(copy));
    }

    /** Deletes a kept copy. The master has already dropped it from the last report, so a new one follows in any case. */
    public void delete(ToAgent.DeleteVolumeCopy order) {
        reported = Optional.empty();
        copies.values().stream()
                .filter(copy -> copy.stored.state() == State.KEPT
                        && copy.stored.binding().equals(new Binding(order.volumeId(), order.generation())))
                .forEach(this::discard);
    }

    private void discard(CopyState copy) {
        if (effects.save(copy.stored.discarded())) {
            copy.stored = copy.stored.discarded();
        }
    }

    /** A master that is at its limit of volumes makes no record for a destroyed persistent volume, and so never ends its retention. */
    private void expireUnrecorded(CopyState copy, Duration uptime) {
        var volume = copy.stored.volume();
        if (copy.stored.state() != State.KEPT || volume.destroyedAt().isEmpty() || orders.containsKey(volume.id())) {
            copy.unrecordedSince = Optional.empty();
        } else if (ordersFresh) {
            var since = copy.unrecordedSince.orElse(uptime);
            copy.unrecordedSince = Optional.of(since);
            if (uptime.minus(since).compareTo(NamedVolume.RETENTION) >= 0) {
                discard(copy);
            }
        }
    }

    private void renew(CopyState copy, Duration lease, Optional<Duration> sent) {
        var until = sent.filter(at -> !lease.isZero()).map(lease::plus);
        if (lease.isZero() ? copy.stored.lease().isZero() : until.isEmpty()) {
            return;
        }
        var next = copy.stored.withLease(lease);
        if (effects.enforceLease(next, until) && (next.equals(copy.stored) || effects.save(next))) {
            copy.stored = next;
            copy.leaseUntil = until.orElse(Duration.ZERO);
        }
    }

    /**
     * Records the end of a job. A snapshot job first gives its results to {@link #snapshotTaken}.
     *
     * @param error empty after a success
     */
    public void finished(VolumeJob job, long bytes, String error, Duration uptime) {
        if (!running.remove(job) || cancelled.remove(job)) {
            return;
        }
        for (var copy : copiesOf(job)) {
            if (job.kind() == Kind.SNAPSHOT) {
                copy.snapshot = copy.snapshot
                        .filter(result -> result.requestId().equals(job.id()))
                        .or(() -> Optional.of(new SnapshotResult(job.id(), "", 0, Duration.ZERO, error)));
            } else if (!error.isEmpty()) {
                copy.fail(error, uptime);
            } else if (job.kind() == Kind.DELETE) {
                copies.remove(copy.stored.directory());
            } else if (job.kind() == Kind.SEND_LAST) {
                copy.sentMove = job.id();
            } else {
                var next = copy.stored.with(new Transfer(
                        job.id(), job.kind() == Kind.SEND_AHEAD ? Phase.COPIED_AHEAD : Phase.RECEIVED, bytes, ""));
                if (job.kind() != Kind.RECEIVE || effects.save(next)) {
                    copy.stored = next;
                } else {
                    copy.fail(ReconcilePass.CANNOT_SAVE, uptime);
                }
            }
        }
    }

    /** Records how many bytes a running move has transferred. */
    public void progressed(VolumeJob job, long bytes) {
        copiesOf(job).stream()
                .filter(copy ->
                        copy.stored.in(Phase.RUNNING) && copy.stored.moveId().equals(job.id()))
                .forEach(copy -> copy.stored = copy.stored.with(new Transfer(job.id(), Phase.RUNNING, bytes, "")));
    }

    public void snapshotTaken(String directory, SnapshotResult result) {
        if (cancelled.stream()
                .noneMatch(
                        job -> job.kind() == Kind.SNAPSHOT && job.directories().contains(directory))) {
            find(directory).ifPresent(copy -> copy.snapshot = Optional.of(result));
        }
    }

    public void measured(String directory, long usedBytes, boolean enforced, String warning) {
        find(directory).ifPresent(copy -> {
            copy.usedBytes = usedBytes;
            copy.enforced = enforced;
            copy.warning = warning;
        });
    }

    /** Drops a copy whose data is no longer on the disk. */
    public void vanished(String directory) {
        find(directory)
                .filter(copy -> copy.stored.state() != State.INCOMING)
                .ifPresent(copy -> copies.remove(directory));
    }

    /**
     * Acts on everything that is known.
     *
     * @param inUse the bindings of all tasks that have not terminated, including those that wait to start
     */
    public void step(Set<Binding> inUse, Instant now, Duration uptime) {
        var wanted = new LinkedHashSet<VolumeJob>();
        self.ifPresent(id ->
                wanted.addAll(new ReconcilePass(copies, effects, id, inUse, now, ordersFresh).run(orders.values())));
        for (var copy : copies.values()) {
            expireUnrecorded(copy, uptime);
            if (copy.stored.isDiscarded()) {
                wanted.add(VolumeJob.of(Kind.DELETE, "", copy.stored));
            } else if (copy.leaseExpired(uptime) && inUse.contains(copy.stored.binding())) {
                effects.stopTasks(
                        copy.stored.binding(),
                        false,
                        "The lease of volume '%s' expired, because no master renewed it."
                                .formatted(copy.stored.volume().name()));
            }
        }
        for (var job : running) {
            if (wanted.stream()
                            .noneMatch(other ->
                                    other.kind() == job.kind() && other.id().equals(job.id()) && overlap(job, other))
                    && cancelled.add(job)) {
                effects.cancel(job);
            }
        }
        wanted.forEach(job -> start(job, uptime));
        report(uptime);
    }

    private void start(VolumeJob job, Duration uptime) {
        var subjects = copiesOf(job);
        var first = subjects.getFirst();
        boolean backingOff = job.id().isEmpty() && uptime.compareTo(first.retryAt) < 0;
        if (backingOff || running.stream().anyMatch(other -> excludes(other, job))) {
            return;
        }
        if ((job.kind() == Kind.BUILD || job.kind() == Kind.RECEIVE) && !effects.save(first.stored)) {
            first.fail(ReconcilePass.CANNOT_SAVE, uptime);
            return;
        }
        running.add(job);
        effects.start(job, subjects.stream().map(copy -> copy.stored).toList());
    }

    /** Only a snapshot and a move can work on one copy at the same time. */
    private static boolean excludes(VolumeJob started, VolumeJob next) {
        return overlap(started, next)
                && (next.kind() == Kind.DELETE || (started.kind() == Kind.SNAPSHOT) == (next.kind() == Kind.SNAPSHOT));
    }

    private static boolean overlap(VolumeJob one, VolumeJob other) {
        return !Collections.disjoint(one.directories(), other.directories());
    }

    private void report(Duration uptime) {
        var all = volumes();
        var silence = sentAt.isEmpty()
                ? Duration.ZERO
                : uptime.minus(sentAt.lastEntry().getValue());
        boolean renewal = all.copies().stream()
                .filter(copy -> copy.state() == State.CURRENT)
                .flatMap(
                        copy -> Stream.of(copy.lease(), copy.volume().settings().lease()))
                .anyMatch(lease -> !lease.isZero() && silence.compareTo(lease.dividedBy(RENEWALS_PER_LEASE)) >= 0);
        if (connected && (renewal || !reported.equals(Optional.of(all)))) {
            reported = Optional.of(all);
            sentAt.put(++reports, uptime);
            sentAt.headMap(reports - UNANSWERED_MAX).clear();
            effects.send(new ToMaster.VolumeReport(reports, all));
        }
    }

    /** Returns why a task cannot start with this binding now, as part of a sentence. Orders on their way may change that. */
    public Optional<String> obstacle(Binding binding, Duration uptime) {
        var found = current(binding).flatMap(stored -> find(stored.directory()));
        if (found.isEmpty()) {
            return Optional.of(copies().stream()
                    .filter(copy -> copy.binding().equals(binding) && copy.in(Phase.FAILED))
                    .map(copy -> copy.transfer().orElseThrow().error())
                    .findFirst()
                    .orElse("this agent does not have its current copy"));
        }
        var copy = found.get();
        var order = orders.getOrDefault(binding.volumeId(), copy.stored.volume());
        if (self.filter(id -> !ReconcilePass.holds(id, order, copy.stored)).isPresent()) {
            return Optional.of("this agent no longer holds it");
        }
        if (order.move().filter(NamedVolume.Move::last).isPresent()) {
            return Optional.of("it is moving to another agent");
        }
        return copy.leaseExpired(uptime)
                        || (copy.stored.lease().isZero()
                                && !order.settings().lease().isZero())
                ? Optional.of("this agent has no valid lease")
                : Optional.empty();
    }

    public Optional<LocalCopy> current(Binding binding) {
        return copies().stream()
                .filter(copy -> copy.state() == State.CURRENT && copy.binding().equals(binding))
                .findFirst();
    }

    public List<LocalCopy> copies() {
        return copies.values().stream().map(copy -> copy.stored).toList();
    }

    /** Returns the copies as they are reported. */
    public AgentVolumes volumes() {
        return new AgentVolumes(
                copies.values().stream()
                        .filter(copy -> !copy.stored.isDiscarded())
                        .map(CopyState::report)
                        .toList(),
                clones);
    }

    private List<CopyState> copiesOf(VolumeJob job) {
        return job.directories().stream()
                .flatMap(directory -> find(directory).stream())
                .toList();
    }

    private Optional<CopyState> find(String directory) {
        return Optional.ofNullable(copies.get(directory));
    }
}

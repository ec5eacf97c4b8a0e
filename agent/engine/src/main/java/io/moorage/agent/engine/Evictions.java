package io.moorage.agent.engine;

import io.moorage.api.AgentInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.Devices;
import io.moorage.api.Disk;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.reclaim.Eviction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Evicts revocable containers: when the QoS controller requests it, and when the tasks hold more than the agent has. */
final class Evictions {
    static final Duration GRACE_PERIOD_MAX = Duration.ofSeconds(3);

    /** Containers that are being killed anyway come first, then the youngest. */
    private static final Comparator<HeldContainer> LEAST_LOST_WORK = Comparator.comparing(
                    (HeldContainer held) -> held.killDeadline().isEmpty())
            .thenComparing(held -> held.since().orElse(Instant.MAX), Comparator.reverseOrder())
            .thenComparing(held -> held.id().value());

    private final AgentConfig config;
    private final ExecutorLifecycle lifecycle;
    private final Supplier<AgentInfo> agent;

    /** False until the daemon says so: a restart must not evict the tasks that run on reclaimed resources. */
    private boolean reclaimOff;

    Evictions(AgentConfig config, ExecutorLifecycle lifecycle, Supplier<AgentInfo> agent) {
        this.agent = agent;
        this.config = config;
        this.lifecycle = lifecycle;
    }

    /** Completes the evictions that the agent's exit interrupted. */
    void resume(Turn turn) {
        turn.image().evictions().entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().value()))
                .forEach(entry -> evict(turn, new Eviction(entry.getKey(), entry.getValue(), false)));
        makeRoom(turn);
    }

    void reclaimOff(Turn turn, boolean off) {
        if (off != reclaimOff) {
            reclaimOff = off;
            makeRoom(turn);
        }
    }

    /** Evicts a container with its task group. Ignores one that is regular or has terminated. */
    void evict(Turn turn, Eviction eviction) {
        for (var member : revocableGroup(turn, eviction.containerId())) {
            record(turn, member, eviction.cause());
            stop(turn, member.id(), eviction.immediate());
        }
    }

    /** Records an eviction by the kernel, before the container's exit is handled. */
    void on(Turn turn, ContainerEvent event) {
        if (event instanceof ContainerEvent.Exited exited
                && exited.reason().equals(Optional.of(StatusReason.CONTAINER_PREEMPTED))) {
            for (var member : revocableGroup(turn, exited.containerId())) {
                record(turn, member, exited.message());
                if (!member.id().equals(exited.containerId())) {
                    stop(turn, member.id(), false);
                }
            }
        }
    }

    /** A container that is already being killed keeps that reason, and only loses some of its grace period. */
    private void record(Turn turn, HeldContainer held, String cause) {
        if (held.killDeadline().isEmpty()
                && !lifecycle.isDestroying(held.id())
                && !turn.image().evictions().containsKey(held.id())) {
            var message = Statuses.shortened(cause);
            turn.journal(new JournalRecord.Evicted(held.id(), message));
            turn.note("Evicting '%s' of framework '%s': %s"
                    .formatted(
                            held.config().task().taskId().value(),
                            held.config().frameworkId().value(),
                            message));
        }
    }

    private void stop(Turn turn, ContainerId id, boolean immediate) {
        lifecycle.find(turn, id).ifPresent(executor -> {
            if (!immediate) {
                var grace = ExecutorTimeouts.atMost(executor.gracePeriod(config), GRACE_PERIOD_MAX);
                lifecycle.stop(turn, id, Optional.of(grace));
            } else if (executor.killDeadline().map(turn.now()::isBefore).orElse(true)) {
                turn.journal(executor.stopping(turn.now()));
                lifecycle.sigkill(turn, id);
            }
        });
    }

    private static List<HeldContainer> revocableGroup(Turn turn, ContainerId id) {
        var image = turn.image();
        var held = image.heldContainer(id).filter(HeldContainer::revocable);
        var task = image.containers().get(id);
        return held.isEmpty() || task == null || task.group().isEmpty()
                ? held.stream().toList()
                : TaskGroups.members(turn, task).stream()
                        .map(member -> HeldContainer.of(image, member))
                        .toList();
    }

    /** Evicts until the tasks fit the agent. While reclaim is on, the QoS controller decides for CPUs and memory. */
    void makeRoom(Turn turn) {
        var image = turn.image();
        if (!image.used().anyRevocable() || image.resources().anyRevocable()) {
            return;
        }
        clearDevices(turn);
        fitTotals(turn);
    }

    /** Evicts the revocable containers whose devices regular tasks need, although the totals may still fit. */
    private void clearDevices(Turn turn) {
        var image = turn.image();
        var soon = turn.now().plus(GRACE_PERIOD_MAX);
        var staying = image.heldContainers().stream()
                .filter(held -> !held.revocable()
                        || held.killDeadline().filter(at -> !at.isAfter(soon)).isEmpty())
                .sorted(LEAST_LOST_WORK.reversed())
                .toList();
        if (staying.stream().allMatch(held -> use(held).devices().isEmpty())) {
            return;
        }
        var devices = Devices.of(
                agent.get().with(image.total()),
                staying.stream()
                        .filter(held -> !held.revocable())
                        .map(Evictions::use)
                        .toList());
        for (var held : staying.stream().filter(HeldContainer::revocable).toList()) {
            if (devices.admits(use(held))) {
                devices = devices.after(use(held));
            } else {
                evict(turn, new Eviction(held.id(), "The agent needs the task's device for other tasks.", false));
            }
        }
    }

    private static Devices.Use use(HeldContainer held) {
        return new Devices.Use(held.resources(), held.config().task().devices());
    }

    private void fitTotals(Turn turn) {
        var image = turn.image();
        var excess = checked(image.used()).minusUpTo(checked(image.total()));
        if (excess.isEmpty()) {
            return;
        }
        var staying = new ArrayList<HeldContainer>();
        var soon = turn.now().plus(GRACE_PERIOD_MAX);
        for (var held : image.heldContainers()) {
            if (held.killDeadline().filter(at -> !at.isAfter(soon)).isPresent()) {
                excess = excess.minusUpTo(lent(image, held));
            } else if (held.revocable()) {
                staying.add(held);
            }
        }
        var cause = "The agent needs the revocable resources for other tasks: it is short of %s.".formatted(excess);
        for (var victim : victims(turn, staying, excess)) {
            evict(turn, new Eviction(victim.id(), cause, false));
        }
    }

    /** A container, or a task group by one of its members, with the revocable resources that its eviction frees. */
    private record Victim(ContainerId id, Resources frees) {}

    private static List<Victim> victims(Turn turn, List<HeldContainer> candidates, Resources excess) {
        var victims = new ArrayList<Victim>();
        var seen = new HashSet<ContainerId>();
        var freed = Resources.NONE;
        for (var held : candidates.stream().sorted(LEAST_LOST_WORK).toList()) {
            var missing = excess.minusUpTo(freed);
            if (missing.isEmpty()) {
                break;
            }
            var frees = Resources.sum(revocableGroup(turn, held.id()).stream()
                    .filter(member -> seen.add(member.id()))
                    .map(member -> lent(turn.image(), member))
                    .toList());
            if (!frees.intersect(missing).isEmpty()) {
                victims.add(new Victim(held.id(), frees));
                freed = freed.plus(frees);
            }
        }
        // A large victim can make the smaller ones before it unnecessary.
        var needed = excess.intersect(freed);
        for (int at = victims.size() - 1; at >= 0; at--) {
            var without = freed.minus(victims.get(at).frees());
            if (without.contains(needed)) {
                freed = without;
                victims.remove(at);
            }
        }
        return victims;
    }

    /** Returns the revocable amounts that a container holds. A group's executor counts with its only group. */
    private static Resources lent(AgentImage image, HeldContainer held) {
        var task = image.containers().get(held.id());
        var parent = held.config().parent().map(one -> image.executors().get(one.containerId()));
        if (task != null && parent.isPresent()) {
            var members = image.tasksOf(parent.get());
            if (members.getFirst().key().equals(task.key())
                    && members.stream().allMatch(member -> member.group().equals(task.group()))) {
                return held.resources()
                        .plus(parent.get().info().resources())
                        .revocable()
                        .scalars();
            }
        }
        return held.resources().revocable().scalars();
    }

    /** Returns the amounts that must fit the agent. Revocable tasks never use a separate disk. */
    private Resources checked(Resources resources) {
        var amounts = new TreeMap<>(resources
                .filter(kind -> kind.disk().flatMap(Disk::source).isEmpty())
                .scalars()
                .byName());
        if (!reclaimOff) {
            amounts.remove(Resources.CPUS);
            amounts.remove(Resources.MEM);
        }
        return new Resources(amounts);
    }
}

package io.moorage.agent.runtime.docker;

import io.moorage.agent.runtime.docker.DataCopy.Directory;
import io.moorage.agent.runtime.docker.DataCopy.Stage;
import io.moorage.api.KeptDataRequest;
import io.moorage.api.TaskId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The agent's copies of kept directories, and the rules for which task continues with which. No I/O; thread-safe. */
final class DataCopies {
    static final Duration RETENTION = Duration.ofDays(1);

    /** An agent that was stopped for long must not delete data before its services have started again. */
    private static final Duration RETENTION_AFTER_START_MIN = Duration.ofHours(1);

    private final Map<String, DataCopy> byId = new LinkedHashMap<>();

    DataCopies(List<DataCopy> stored, Instant now) {
        long earliest = now.plus(RETENTION_AFTER_START_MIN).toEpochMilli();
        stored.forEach(copy -> put(copy.left() ? copy.until(Math.max(copy.untilMillis(), earliest)) : copy));
    }

    synchronized List<DataCopy> all() {
        return List.copyOf(byId.values());
    }

    synchronized Optional<DataCopy> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Adds a copy without directories, and returns the ID of its predecessor. No other task gets that one meanwhile. */
    synchronized Optional<String> claim(
            String id, DataCopy.Owner owner, DataCopy.Holder holder, KeptDataRequest request) {
        var predecessor = byId.values().stream()
                .filter(copy -> copy.owner().equals(owner) && copy.stage() != Stage.DISCARDED)
                .collect(Collectors.groupingBy(DataCopy::slot))
                .values()
                .stream()
                .flatMap(slot -> offer(slot, request).stream())
                .min(Comparator.comparingInt((DataCopy copy) -> rank(copy, request))
                        .thenComparingLong(copy -> -copy.untilMillis())
                        .thenComparingLong(DataCopy::sequence));
        long sequence =
                byId.values().stream().mapToLong(DataCopy::sequence).max().orElse(0) + 1;
        var slot = predecessor.map(DataCopy::slot).orElse(id);
        put(new DataCopy(id, owner, holder, slot, sequence, Stage.FILLING, List.of(), 0, false));
        return predecessor.map(DataCopy::id);
    }

    /** Adds the copy of a container that already has its volumes. Those in {@code temporary} are deleted after it. */
    synchronized void addHeld(
            String id, DataCopy.Owner owner, DataCopy.Holder holder, List<Directory> kept, List<Directory> temporary) {
        put(new DataCopy(id, owner, holder, id, 0, Stage.HELD, kept, 0, false));
        put(new DataCopy(id + "/temporary", owner, holder, id, 0, Stage.DISCARDED, temporary, 0, false));
    }

    synchronized void transfer(DataCopy.Owner from, DataCopy.Owner to) {
        byId.replaceAll((id, copy) -> copy.owner().equals(from) ? copy.ownedBy(to) : copy);
    }

    synchronized boolean has(String volume) {
        return byId.values().stream().anyMatch(copy -> usesVolume(copy, volume));
    }

    /** Returns the copy with which a slot continues, unless a task that stays has the slot. */
    private static Optional<DataCopy> offer(List<DataCopy> slot, KeptDataRequest request) {
        if (slot.stream()
                .anyMatch(copy -> copy.stage() == Stage.FILLING || (copy.live() && !request.replaces(task(copy))))) {
            return Optional.empty();
        }
        // Of two holders, the older one has served users for longer, unless it is on its way out.
        var held = slot.stream()
                .filter(DataCopy::live)
                .min(Comparator.comparing((DataCopy copy) -> request.awaits(task(copy)))
                        .thenComparingLong(DataCopy::sequence));
        if (held.isEmpty()) {
            return slot.stream().filter(copy -> copy.stage() == Stage.IDLE).findAny();
        }
        // A task that restarts beside the canary of another version returns to its own data.
        return slot.stream()
                .filter(copy -> copy.left()
                        && copy.sequence() < held.get().sequence()
                        && copy.holder().version().equals(request.version())
                        && !held.get().holder().version().equals(request.version()))
                .max(Comparator.comparingLong(DataCopy::sequence))
                .or(() -> held);
    }

    /** A surge must not take what an earlier scale-down has left, and a gap is not filled with a copy of a running task's data. */
    private static int rank(DataCopy copy, KeptDataRequest request) {
        if (copy.live() && request.awaits(task(copy))) {
            return 0;
        }
        return copy.live() == request.surge() ? 1 : 2;
    }

    private static TaskId task(DataCopy copy) {
        return new TaskId(copy.holder().task());
    }

    /** Waits until a copy has lost its holder, the waiting copy has been released, or the time is over. */
    synchronized void awaitRelease(String id, String waiting, Duration time) throws InterruptedException {
        long until = System.nanoTime() + time.toNanos();
        while (isLive(id) && isLive(waiting) && until - System.nanoTime() > 0) {
            wait(Math.max(1, (until - System.nanoTime()) / 1_000_000));
        }
    }

    private boolean isLive(String id) {
        return find(id).filter(DataCopy::live).isPresent();
    }

    /** Sets the directories of a copy that is being filled. Returns false if it has been released. */
    synchronized boolean plan(String id, List<Directory> directories) {
        var copy = find(id).filter(found -> found.stage() == Stage.FILLING);
        copy.ifPresent(found -> put(found.with(directories, false)));
        return copy.isPresent();
    }

    /**
     * Gives a filled copy to its holder. Returns false if it has been released.
     *
     * @param copied by path, the predecessor's changes that it now has
     */
    synchronized boolean hold(String id, Optional<String> predecessor, Map<String, String> copied) {
        var copy = byId.get(id);
        if (copy == null || copy.stage() != Stage.FILLING) {
            return false;
        }
        put(copy.with(sharing(copy.directories(), copied), false).in(Stage.HELD));
        predecessor.flatMap(this::find).ifPresent(before -> {
            var rest = before.directories().stream()
                    .filter(directory -> !usesVolume(copy, directory.volume()))
                    .toList();
            put(before.with(sharing(rest, copied), false).in(before.left() ? Stage.SUPERSEDED : before.stage()));
        });
        return true;
    }

    private static List<Directory> sharing(List<Directory> directories, Map<String, String> copied) {
        return directories.stream()
                .map(directory -> directory.sharing(copied.getOrDefault(directory.path(), DirectoryScan.UNCHANGED)))
                .toList();
    }

    /** Notes that a container has exited or will not start. */
    synchronized void release(String id, Instant now) {
        var copy = byId.get(id);
        if (copy == null || !copy.live()) {
            return;
        }
        boolean continued = byId.values().stream()
                .anyMatch(other -> other.slot().equals(copy.slot())
                        && other.stage() == Stage.HELD
                        && !other.id().equals(id));
        var stage = copy.stage() == Stage.FILLING ? Stage.DISCARDED : continued ? Stage.SUPERSEDED : Stage.IDLE;
        put(copy.in(stage).until(now.plus(RETENTION).toEpochMilli()));
        notifyAll();
    }

    /** Keeps only some directories of a copy without a holder, unless it has changed or a starting task may be reading it. */
    synchronized void retain(DataCopy copy, List<Directory> kept) {
        if (!copy.equals(byId.get(copy.id())) || isClaimed(copy)) {
            return;
        }
        var rest = new ArrayList<>(copy.directories());
        rest.removeAll(kept);
        byId.remove(copy.id());
        if (!kept.isEmpty()) {
            put(copy.with(kept, true));
        }
        for (var directory : rest) {
            put(new DataCopy(
                    directory.volume(),
                    copy.owner(),
                    copy.holder(),
                    copy.slot(),
                    copy.sequence(),
                    Stage.DISCARDED,
                    List.of(directory),
                    0,
                    false));
        }
    }

    synchronized boolean isClaimed(DataCopy copy) {
        return byId.values().stream()
                .anyMatch(
                        other -> other.stage() == Stage.FILLING && other.slot().equals(copy.slot()));
    }

    /** Returns the volumes of a discarded copy that no other copy has. */
    synchronized List<String> ownVolumes(DataCopy copy) {
        return copy.directories().stream()
                .map(Directory::volume)
                .filter(volume -> byId.values().stream()
                        .noneMatch(other -> other.stage() != Stage.DISCARDED && usesVolume(other, volume)))
                .toList();
    }

    private static boolean usesVolume(DataCopy copy, String volume) {
        return copy.directories().stream()
                .anyMatch(directory -> directory.volume().equals(volume));
    }

    synchronized void remove(DataCopy copy) {
        byId.remove(copy.id(), copy);
    }

    private void put(DataCopy copy) {
        byId.put(copy.id(), copy);
    }
}

package io.moorage.workload.volume;

import io.moorage.api.AgentId;
import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The persistent volumes that are becoming named ones. Once an adoption has begun, they belong to no instance, so nothing launches on them or deletes them.
 * Their records are stored until the master reports the new names.
 */
@Internal
public final class Adoptions {
    private static final Duration RETRY = Duration.ofMillis(500);

    /** Keeps a batch small. The others follow in later attempts. */
    private static final int BINDINGS_PER_ATTEMPT_MAX = 32;

    private final Bindings bindings;
    private final RoleUse roles;
    private final StateTable<Row> table;
    private final StateTable<Leftover> leftovers;
    private Instant retryAt = Instant.EPOCH;
    private String lastAttempted = "";

    /** The new names of one binding's volumes, in their order. */
    private record Row(String workload, Role role, AgentId agentId, List<String> names, VolumeSettings settings) {}

    /** Where the CPUs and memory of an adopted binding may still be reserved. An offer is needed to release them. */
    private record Leftover(Role role, AgentId agentId) {}

    Adoptions(Bindings bindings, StateStore store, RoleUse roles) {
        this.bindings = bindings;
        this.roles = roles;
        table = store.table(PersistentVolumes.TABLE + ".adoptions", Row.class);
        table.all().values().forEach(row -> roles.add(row.role()));
        leftovers = store.table(PersistentVolumes.TABLE + ".adoptions.leftovers", Leftover.class);
        leftoverRoles().forEach(roles::add);
    }

    /** Takes the volumes from their instance. They get these names once its task has terminated. */
    public void begin(Turn turn, String workload, VolumeBinding binding, List<String> names, VolumeSettings settings) {
        schedule(turn, workload, binding, names, settings);
        begin(turn, binding);
    }

    /**
     * Sets the names that the volumes will get. If they belong to an instance, they stay with it until {@link #begin(Turn, VolumeBinding)}.
     *
     * @since 0.6
     */
    public void schedule(
            Turn turn, String workload, VolumeBinding binding, List<String> names, VolumeSettings settings) {
        table.put(binding.id(), new Row(workload, binding.role(), binding.agentId(), List.copyOf(names), settings));
        roles.add(binding.role());
        if (!bindings.isAttached(binding)) {
            begin(turn, binding);
        }
    }

    /**
     * Starts the adoption of a binding, if one is scheduled.
     *
     * @since 0.6
     */
    public void begin(Turn turn, VolumeBinding binding) {
        if (includes(binding) && binding.state() == VolumeBinding.State.LOST) {
            bindings.remove(binding);
        } else if (includes(binding)) {
            var key = Optional.ofNullable(bindings.detached().get(binding.id()))
                    .map(DetachedVolume::key)
                    .orElse(binding.key());
            bindings.detach(
                    binding,
                    new DetachedVolume(
                            binding.id(), key, DetachedVolume.Cause.FOUND, turn.now(), Optional.empty(), false));
            retryAt = turn.now();
        }
    }

    /**
     * Stops waiting for the lost volumes of a workload that have such names, so that a launch creates empty ones.
     *
     * @since 0.6
     */
    public void abandonLost(String workload, Predicate<String> names) {
        new TreeMap<>(table.all()).forEach((id, row) -> {
            if (row.workload().equals(workload)
                    && row.names().stream().allMatch(names)
                    && bindings.byId(id).isEmpty()) {
                table.remove(id);
                roles.remove(row.role());
            }
        });
    }

    /**
     * Returns the pending names of one workload, sorted.
     *
     * @since 0.6
     */
    public List<String> pendingOf(String workload) {
        return table.all().values().stream()
                .filter(row -> row.workload().equals(workload))
                .flatMap(row -> row.names().stream())
                .sorted()
                .toList();
    }

    /**
     * Returns the pending names whose data is not lost.
     *
     * @since 0.6
     */
    public Set<String> withData(Role role) {
        return table.all().entrySet().stream()
                .filter(entry -> entry.getValue().role().equals(role)
                        && bindings.byId(entry.getKey()).isPresent())
                .flatMap(entry -> entry.getValue().names().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the names that wait for their data. A launch must not create them. */
    public Set<String> pending(Role role) {
        return table.all().values().stream()
                .filter(row -> row.role().equals(role))
                .flatMap(row -> row.names().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether the binding's adoption is scheduled or has begun.
     *
     * @since 0.6
     */
    public boolean includes(VolumeBinding binding) {
        return table.get(binding.id()).isPresent();
    }

    /** Returns a sentence on an unfinished adoption of the workload. */
    public Optional<String> explain(String workload) {
        return table.all().entrySet().stream()
                .filter(entry -> entry.getValue().workload().equals(workload)
                        && bindings.byId(entry.getKey())
                                .filter(bindings::isAttached)
                                .isEmpty())
                .findFirst()
                .map(entry -> {
                    var names = String.join("', '", entry.getValue().names());
                    return bindings.byId(entry.getKey())
                            .map(binding ->
                                    "The adoption of '%s' waits for the old task to stop, or for agent %s. If another volume has taken the name, destroy that."
                                            .formatted(names, AgentLabel.of(binding.agentId(), binding.host())))
                            .orElse(
                                    "The data for '%s' was lost before its adoption. To start empty, run 'moor volume create', or give the volume 'recover: {empty: true}'."
                                            .formatted(names));
                });
    }

    /** Repeats the requests that are due, and returns the workloads for which an adoption has ended. Call it while subscribed. */
    public List<String> settle(Turn turn, VolumeOwner owner) {
        boolean due = !turn.now().isBefore(retryAt);
        if (table.all().isEmpty() || (!due && turn.volumes().changedRoles().isEmpty())) {
            return List.of();
        }
        var ended = new ArrayList<String>();
        new TreeMap<>(table.all()).forEach((id, row) -> {
            if (bindings.byId(id)
                    .filter(binding -> binding.state() == VolumeBinding.State.DESTROYING)
                    .isPresent()) {
                table.remove(id);
                roles.remove(row.role());
                ended.add(row.workload());
            } else if (complete(turn, id) || (bindings.byId(id).isEmpty() && !owner.exists(row.workload()))) {
                bindings.byId(id).ifPresent(bindings::remove);
                table.remove(id);
                if (turn.volumes()
                        .find(row.role(), row.names().getFirst())
                        .flatMap(ClusterVolume::holder)
                        .filter(holder -> holder.agentId().equals(row.agentId()))
                        .isPresent()) {
                    leftovers.put(id, new Leftover(row.role(), row.agentId()));
                } else {
                    roles.remove(row.role());
                }
                ended.add(row.workload());
            }
        });
        if (due) {
            attempt(turn);
        }
        return ended;
    }

    List<Role> leftoverRoles() {
        return leftovers.all().isEmpty()
                ? List.of()
                : leftovers.all().values().stream().map(Leftover::role).toList();
    }

    /** Stops waiting for offers of an agent for the bindings that have nothing reserved there. */
    void released(AgentId agentId, Predicate<String> unreserved) {
        if (!leftovers.all().isEmpty()) {
            new TreeMap<>(leftovers.all()).forEach((id, leftover) -> {
                if (leftover.agentId().equals(agentId) && unreserved.test(id)) {
                    leftovers.remove(id);
                    roles.remove(leftover.role());
                }
            });
        }
    }

    /** Returns when {@link #settle} next needs a turn. */
    public Optional<Instant> wakeAt() {
        return table.all().keySet().stream().anyMatch(this::hasBegun) ? Optional.of(retryAt) : Optional.empty();
    }

    private boolean hasBegun(String id) {
        return bindings.detached().containsKey(id);
    }

    /** Another volume of the same name counts only once the data is lost. */
    private boolean complete(Turn turn, String id) {
        return calls(id)
                .allMatch(call -> turn.volumes()
                        .find(call.role(), call.name())
                        .filter(volume -> volume.state() != ClusterVolume.State.RESTORING)
                        .filter(volume -> volume.id().equals(call.volumeId())
                                || bindings.byId(id).isEmpty())
                        .isPresent());
    }

    private void attempt(Turn turn) {
        retryAt = turn.now().plus(RETRY);
        var ids = table.all().keySet().stream()
                .filter(id -> id.compareTo(lastAttempted) > 0 && hasBegun(id))
                .limit(BINDINGS_PER_ATTEMPT_MAX)
                .toList();
        lastAttempted = ids.size() < BINDINGS_PER_ATTEMPT_MAX ? "" : ids.getLast();
        ids.stream().flatMap(this::calls).forEach(turn::call);
    }

    private Stream<SchedulerCall.AdoptVolume> calls(String id) {
        var row = table.get(id).orElseThrow();
        return IntStream.range(0, row.names().size())
                .mapToObj(i -> new SchedulerCall.AdoptVolume(
                        row.role(),
                        row.agentId(),
                        VolumeBinding.persistenceId(id, i),
                        row.names().get(i),
                        row.settings()));
    }
}

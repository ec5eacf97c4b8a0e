package io.moorage.workload.volume;

import io.moorage.api.AgentId;
import io.moorage.api.Internal;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import io.moorage.workload.volume.VolumeBinding.State;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reserves what an instance's next task needs in addition to its present one, so that the present one is stopped only
 * when its successor is sure to fit. {@link PersistentVolumes#attach} uses the extra reservation up.
 *
 * <p>Whenever a scheduler plans an instance, it calls {@link #request}, {@link #keep} or {@link #release}. None of that
 * is stored: extra reservations have a label, and offers show which exist. The table only lists the bindings that may
 * have one, so that the scheduler asks for offers until each is gone.
 *
 * <p>Resources that are already reserved for the role cannot be set aside, so another of its tasks may take them.
 */
@Internal
public final class ExtraReservations {
    /** An offer that arrives within this time after a RESERVE may have been made before it. */
    private static final Duration OFFER_AGE_MAX = Duration.ofMinutes(1);

    private final Bindings bindings;
    private final Reservations reservations;
    private final RoleUse roles;
    private final StateTable<Row> table;
    private final Map<String, Request> requests = new HashMap<>();
    private final Set<String> reserved = new HashSet<>();
    private final Set<String> kept = new HashSet<>();
    private final Map<String, Instant> unconfirmed = new HashMap<>();
    private final Set<String> newlyReserved = new TreeSet<>();
    private final Set<Role> grown = new HashSet<>();

    private record Row(Role role) {}

    private record Request(VolumeRequest next, Resources more) {}

    ExtraReservations(Bindings bindings, Reservations reservations, StateStore store, RoleUse roles) {
        this.bindings = bindings;
        this.reservations = reservations;
        this.roles = roles;
        table = store.table(PersistentVolumes.TABLE + ".extra", Row.class);
        table.all().values().forEach(row -> roles.add(row.role()));
    }

    /**
     * Asks for room for an instance's next task, and returns whether it is reserved.
     *
     * @param next the volumes of that task; the disk by which they grow is reserved too
     * @param more the scalar resources that it needs in addition to the present task's
     */
    public boolean request(VolumeBinding binding, VolumeRequest next, Resources more) {
        var request = new Request(next, more);
        kept.remove(binding.id());
        if (!request.equals(requests.put(binding.id(), request))) {
            reserved.remove(binding.id());
            grown.add(binding.role());
        }
        return reserved.contains(binding.id());
    }

    /** Leaves any extra reservation as it is, for an instance that is between two tasks. */
    public void keep(VolumeBinding binding) {
        forget(binding.id());
        kept.add(binding.id());
    }

    /** Unreserves any extra reservation when it is next offered. */
    public void release(VolumeBinding binding) {
        if (forget(binding.id()) && table.get(binding.id()).isPresent()) {
            grown.add(binding.role());
        }
    }

    /** Returns the bindings whose request has been met since the last call. */
    public List<VolumeBinding> takeReserved() {
        var taken =
                newlyReserved.stream().flatMap(id -> bindings.byId(id).stream()).toList();
        newlyReserved.clear();
        return taken;
    }

    private boolean forget(String id) {
        boolean wasKept = kept.remove(id);
        reserved.remove(id);
        return requests.remove(id) != null || wasKept;
    }

    /** Schedulers settle after every event, and most have no extra reservations. */
    boolean isEmpty() {
        return requests.isEmpty() && kept.isEmpty() && table.all().isEmpty();
    }

    /** Drops what concerns bindings that lost their instance or their agent. */
    void prune() {
        if (isEmpty()) {
            return;
        }
        Stream.concat(requests.keySet().stream(), kept.stream())
                .filter(id -> bindings.byId(id).filter(this::inUse).isEmpty())
                .toList()
                .forEach(this::forget);
        table.all().keySet().stream()
                .filter(id -> bindings.byId(id)
                        .filter(binding -> binding.state() != State.LOST)
                        .isEmpty())
                .toList()
                .forEach(this::removeRow);
    }

    private boolean inUse(VolumeBinding binding) {
        return bindings.isAttached(binding) && (binding.state() == State.BOUND || binding.state() == State.CREATING);
    }

    /** Returns the bindings that need an offer, by agent. */
    Map<AgentId, List<VolumeBinding>> pending() {
        return Stream.concat(requests.keySet().stream(), table.all().keySet().stream())
                .filter(id -> !reserved.contains(id) && !kept.contains(id))
                .distinct()
                .sorted()
                .flatMap(id -> bindings.byId(id).stream())
                .collect(Collectors.groupingBy(VolumeBinding::agentId));
    }

    Set<Role> takeGrown() {
        var taken = Set.copyOf(grown);
        grown.clear();
        return taken;
    }

    /**
     * Adds the operations for the pending bindings of an agent to its offer. It also releases extra reservations that the
     * table lacks, as it may after a backup was restored.
     *
     * @param total all resources of the agent
     */
    void serve(AgentOffer offer, Resources total, List<VolumeBinding> pending, Instant now) {
        var offered = reservations.extra(id -> true, offer.remaining()).stream()
                .flatMap(extra -> reservations.bindingId(extra.kind()).flatMap(bindings::byId).stream());
        var affected = Stream.concat(pending.stream(), offered)
                .filter(binding -> binding.role().equals(offer.role()) && !kept.contains(binding.id()))
                .distinct()
                .toList();
        for (var binding : affected) {
            var held = reservations.extra(binding.id()::equals, offer.remaining());
            if (!held.contains(reservations.extra(binding.id()::equals, total))) {
                continue; // Another offer has the rest.
            }
            if (!held.isEmpty()) {
                unconfirmed.remove(binding.id());
            }
            var request = requests.get(binding.id());
            if (request != null) {
                reserve(binding, request, offer, total, held, now);
            } else if (held.isEmpty()) {
                var reservedAt = unconfirmed.get(binding.id());
                if (reservedAt == null || reservedAt.plus(OFFER_AGE_MAX).isBefore(now)) {
                    removeRow(binding.id());
                }
            } else if (!inUse(binding) || binding.volumesIn(offer.remaining()).isEmpty()) {
                // If the volumes are offered too, a launch has failed and the next one needs the reservation.
                unreserve(offer, held);
            }
        }
    }

    private void reserve(
            VolumeBinding binding, Request request, AgentOffer offer, Resources total, Resources held, Instant now) {
        var disk = new VolumeSizes(reservations, binding, request.next(), total).neededDisk();
        var own = held.unreserve();
        var free = offer.remaining().minus(held).plus(own);
        // A reservation that the role already has cannot be set aside, so it is the last resort.
        var reservable = free.minus(free.reserved(binding.role()));
        var chosen = Stream.of(own, reservable, free)
                .flatMap(pool -> choose(request, disk, pool).stream())
                .findFirst();
        var wanted = chosen.map(all -> all.minus(all.reserved(binding.role()))).orElse(Resources.NONE);
        if (!wanted.equals(own)) {
            reserved.remove(binding.id());
            unreserve(offer, held);
            wanted.stream().forEach(resource -> reservations.reserveExtra(binding, resource, offer, now));
            unconfirmed.put(binding.id(), now);
            addRow(binding);
        } else if (chosen.isPresent() && reserved.add(binding.id())) {
            newlyReserved.add(binding.id());
        }
    }

    private static Optional<Resources> choose(Request request, Resources disk, Resources pool) {
        return pool.contains(disk)
                ? request.next()
                        .claim()
                        .usable(pool.minus(disk))
                        .find(request.more())
                        .map(disk::plus)
                : Optional.empty();
    }

    private static void unreserve(AgentOffer offer, Resources held) {
        if (!held.isEmpty()) {
            offer.convert(new Convert(Optional.empty(), new ResourceOperation.Unreserve(held)));
        }
    }

    private void addRow(VolumeBinding binding) {
        if (table.get(binding.id()).isEmpty()) {
            table.put(binding.id(), new Row(binding.role()));
            roles.add(binding.role());
        }
    }

    private void removeRow(String id) {
        unconfirmed.remove(id);
        table.get(id).ifPresent(row -> {
            table.remove(id);
            roles.remove(row.role());
        });
    }
}

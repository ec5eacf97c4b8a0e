package io.moorage.workload.volume;

import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.RoleClaim;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The resource arithmetic of one framework's instance reservations, which are labelled with their binding's ID. */
final class Reservations {
    /** The label of {@link ExtraReservations}. No task uses a reservation that has it. */
    private static final String EXTRA_LABEL = "moorage.extra";

    private final String framework;

    Reservations(String framework) {
        this.framework = framework;
    }

    /** Returns the ID of the binding for which this framework reserved a resource. */
    Optional<String> bindingId(ResourceKind kind) {
        return kind.reservation()
                .map(Reservation::labels)
                .filter(labels -> framework.equals(labels.get(VolumeNames.FRAMEWORK_LABEL)))
                .map(labels -> labels.get(RoleClaim.INSTANCE_LABEL));
    }

    /** Returns the resources, other than volumes, that are reserved for the bindings whose ID matches. */
    Resources reservedFor(Predicate<String> ids, Resources resources) {
        return resources.filter(
                kind -> !kind.persistent() && bindingId(kind).filter(ids).isPresent());
    }

    /** Returns the part of {@link #reservedFor} that was set aside for larger tasks. */
    Resources extra(Predicate<String> ids, Resources resources) {
        return reservedFor(ids, resources)
                .filter(kind -> kind.reservation()
                        .filter(top -> top.labels().containsKey(EXTRA_LABEL))
                        .isPresent());
    }

    void reserveExtra(VolumeBinding binding, Resource resource, AgentOffer offer, Instant now) {
        reserve(binding, resource, offer, now, Map.of(EXTRA_LABEL, "true"));
    }

    void unreserve(Predicate<String> ids, AgentOffer offer) {
        var reserved = reservedFor(ids, offer.remaining().reserved(offer.role()));
        if (!reserved.isEmpty()) {
            offer.convert(new Convert(Optional.empty(), new ResourceOperation.Unreserve(reserved)));
        }
    }

    /** Reserves a scalar for the binding. A reservation that the role already has cannot be refined, and is used as it is. */
    Resource reserve(VolumeBinding binding, Resource resource, AgentOffer offer, Instant now) {
        return reserve(binding, resource, offer, now, Map.of());
    }

    private Resource reserve(
            VolumeBinding binding, Resource resource, AgentOffer offer, Instant now, Map<String, String> more) {
        if (!(resource.value() instanceof Scalar)
                || resource.kind().reservation().map(Reservation::role).equals(Optional.of(binding.role()))) {
            return resource;
        }
        var labels =
                new TreeMap<>(Map.of(VolumeNames.FRAMEWORK_LABEL, framework, RoleClaim.INSTANCE_LABEL, binding.id()));
        labels.putAll(more);
        labels.put(VolumeNames.KEY_LABEL, binding.key());
        labels.put(VolumeNames.TIME_LABEL, String.valueOf(now.toEpochMilli()));
        var reserved = resource.with(resource.kind()
                .push(new Reservation(Reservation.Type.DYNAMIC, binding.role(), Optional.empty(), labels)));
        offer.convert(new Convert(Optional.empty(), new ResourceOperation.Reserve(Resources.NONE.with(reserved))));
        return reserved;
    }

    /** Reserves the disks of a new binding, and returns the volumes to create on them. */
    Resources reserveDisks(VolumeBinding binding, List<Resource> disks, AgentOffer offer, Instant now) {
        var volumes = Resources.NONE;
        for (int i = 0; i < disks.size(); i++) {
            var disk = reserve(binding, disks.get(i), offer, now);
            var volume = new Disk(
                    Optional.of(new Disk.Persistence(VolumeBinding.persistenceId(binding.id(), i), Optional.empty())),
                    Optional.of(new Disk.Volume(binding.volumes().get(i).containerPath(), Disk.Volume.Mode.RW)),
                    disk.kind().disk().flatMap(Disk::source));
            volumes = volumes.with(disk.with(disk.kind().on(Optional.of(volume), false)));
        }
        return volumes;
    }

    /** Chooses a disk for each volume in order, and stops at the first volume that has none. */
    static List<Resource> chooseDisks(VolumeRequest request, AgentOffer offer) {
        var free = offer.remaining()
                .filter(kind -> !kind.persistent() && request.claim().allows(kind));
        var chosen = new ArrayList<Resource>();
        for (var volume : request.volumes()) {
            var disk = free.stream()
                    .flatMap(resource -> volume.takeFrom(resource).stream())
                    .min(Comparator.<Resource>comparingLong(part -> ((Scalar) part.value()).thousandths())
                            .thenComparingInt(
                                    part -> -part.kind().reservations().size()));
            if (disk.isEmpty()) {
                break;
            }
            chosen.add(disk.get());
            free = free.minus(Resources.NONE.with(disk.get()));
        }
        return chosen;
    }
}

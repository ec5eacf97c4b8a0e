package io.moorage.workload.volume;

import io.moorage.api.Disk;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The difference between the volumes that an instance has and those that it requests. Actual sizes come from an offer,
 * so a resize that the master did not apply is repeated at the next launch.
 *
 * <p>A volume shrinks only if the binding's recorded size is larger than the requested one. A larger volume that was
 * restored, or grown by an operator, therefore keeps its size.
 */
final class VolumeSizes {
    private final Reservations reservations;
    private final VolumeBinding binding;
    private final VolumeRequest request;
    private final Resources volumes;

    /** Compares the request with the binding's volumes among {@code resources}. */
    VolumeSizes(Reservations reservations, VolumeBinding binding, VolumeRequest request, Resources resources) {
        this.reservations = reservations;
        this.binding = binding;
        this.request = request;
        volumes = request.resizable() ? binding.volumesIn(resources) : Resources.NONE;
    }

    /** Returns the free disk that growing the volumes takes. */
    Resources neededDisk() {
        return Resources.sum(changes().stream()
                .filter(change -> change.thousandths() > 0)
                .map(change -> isOwn(change.disk()) ? change.disk().unreserve() : change.disk())
                .toList());
    }

    /** Returns the operations that resize the volumes. They need {@link #neededDisk}, and leave no other reservation. */
    List<ResourceOperation> operations() {
        var operations = new ArrayList<ResourceOperation>();
        for (var change : changes()) {
            boolean own = isOwn(change.disk());
            if (change.thousandths() > 0) {
                if (own) {
                    operations.add(new ResourceOperation.Reserve(change.disk()));
                }
                operations.add(new ResourceOperation.Grow(change.volume(), change.amount()));
            } else {
                operations.add(new ResourceOperation.Shrink(change.volume(), change.amount()));
                if (own) {
                    operations.add(new ResourceOperation.Unreserve(change.disk()));
                }
            }
        }
        return operations;
    }

    /** Returns the sizes to record. A larger one stays until an offer shows that the volume has shrunk. */
    List<VolumeSpec> recorded() {
        return IntStream.range(0, request.volumes().size())
                .mapToObj(i ->
                        change(i).filter(change -> change.thousandths() < 0).isPresent()
                                ? binding.volumes().get(i)
                                : request.volumes().get(i))
                .toList();
    }

    private record Change(Resource volume, long thousandths) {
        Scalar amount() {
            return new Scalar(Math.abs(thousandths));
        }

        /** Returns the disk that is added or released, with the volume's reservation. */
        Resources disk() {
            return Resources.NONE.with(Resource.of(Resources.DISK, amount(), withoutVolume(volume.kind())));
        }
    }

    private List<Change> changes() {
        return IntStream.range(0, request.volumes().size())
                .mapToObj(this::change)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Change> change(int index) {
        var id = Optional.of(VolumeBinding.persistenceId(binding.id(), index));
        int wantedMib = request.volumes().get(index).sizeMib();
        return volumes.special().stream()
                .filter(volume -> id.equals(
                        volume.kind().disk().flatMap(Disk::persistence).map(Disk.Persistence::id)))
                .filter(volume -> !withoutVolume(volume.kind()).indivisible())
                .map(volume -> new Change(
                        volume, Scalar.of(wantedMib).thousandths() - ((Scalar) volume.value()).thousandths()))
                .filter(change -> change.thousandths() > 0
                        || (change.thousandths() < 0
                                && binding.volumes().get(index).sizeMib() > wantedMib))
                .findFirst();
    }

    /** A volume on a reservation that the role already had has no reservation of its own. */
    private boolean isOwn(Resources disk) {
        return !reservations.reservedFor(binding.id()::equals, disk).isEmpty();
    }

    private static ResourceKind withoutVolume(ResourceKind kind) {
        return kind.on(kind.disk().flatMap(Disk::withoutVolume), false);
    }
}

package io.moorage.api;

import io.moorage.api.Value.Scalar;
import io.moorage.api.format.TypeName;
import java.util.Optional;

/**
 * An operation that converts resources to another kind without changing their amount, like a Mesos offer operation.
 * {@linkplain Resources#apply Applying} it removes the consumed resources and adds the converted ones.
 */
@Experimental
public sealed interface ResourceOperation {
    Resources consumed();

    Resources converted();

    /**
     * An operation that creates reservations or replaces existing ones.
     *
     * @param source the resources before the operation, all with the same reservations; if empty, {@code resources}
     *     without their last reservation
     * @param resources the resources after the operation
     */
    @TypeName("Reserve")
    record Reserve(Optional<Resources> source, Resources resources) implements ResourceOperation {
        /** Creates an operation that adds the last reservation of the given resources. */
        public Reserve(Resources resources) {
            this(Optional.empty(), resources);
        }

        @Override
        public Resources consumed() {
            return source.orElseGet(resources::unreserve);
        }

        @Override
        public Resources converted() {
            return resources;
        }
    }

    /**
     * An operation that removes the most refined reservation.
     *
     * @param resources the resources before the operation
     */
    @TypeName("Unreserve")
    record Unreserve(Resources resources) implements ResourceOperation {
        @Override
        public Resources consumed() {
            return resources;
        }

        @Override
        public Resources converted() {
            return resources.unreserve();
        }
    }

    /**
     * An operation that creates persistent volumes on reserved disk.
     *
     * @param volumes the volumes to create
     */
    @TypeName("Create")
    record Create(Resources volumes) implements ResourceOperation {
        @Override
        public Resources consumed() {
            return withoutVolumes(volumes);
        }

        @Override
        public Resources converted() {
            return volumes;
        }
    }

    /**
     * An operation that destroys persistent volumes and erases their data.
     *
     * @param volumes the volumes to destroy, including every held copy
     */
    @TypeName("Destroy")
    record Destroy(Resources volumes) implements ResourceOperation {
        @Override
        public Resources consumed() {
            return volumes;
        }

        @Override
        public Resources converted() {
            return withoutVolumes(volumes);
        }
    }

    /**
     * An operation that enlarges a volume with disk of the same kind.
     *
     * @param volume the volume before the operation
     */
    @TypeName("Grow")
    record Grow(Resource volume, Scalar addition) implements ResourceOperation {
        /**
         * Returns an operation that adds the given disk resource to the volume.
         *
         * @throws IllegalArgumentException with the Mesos error message, if the volume is on a different kind of disk
         */
        public static Grow by(Resource volume, Resource addition) {
            if (addition.value() instanceof Scalar amount
                    && bare(volume, amount).equals(Resources.NONE.with(addition))) {
                return new Grow(volume, amount);
            }
            throw new IllegalArgumentException(
                    "Incompatible resources in the 'GrowVolume.volume' and 'GrowVolume.addition' fields");
        }

        @Override
        public Resources consumed() {
            return Resources.NONE.with(volume).plus(bare(volume, addition));
        }

        @Override
        public Resources converted() {
            return resized(volume, Math.addExact(size(volume), addition.thousandths()));
        }
    }

    /**
     * An operation that shrinks a volume and releases the difference as disk of the same kind.
     *
     * @param volume the volume before the operation
     */
    @TypeName("Shrink")
    record Shrink(Resource volume, Scalar subtraction) implements ResourceOperation {
        @Override
        public Resources consumed() {
            return Resources.NONE.with(volume);
        }

        @Override
        public Resources converted() {
            return resized(volume, Math.subtractExact(size(volume), subtraction.thousandths()))
                    .plus(bare(volume, subtraction));
        }
    }

    /** Returns the reason this operation cannot be applied to the pool, or empty if it can. */
    default Optional<String> problem(Resources pool) {
        return OperationRules.problem(this, pool);
    }

    /** The disk that the volumes lie on; a shared volume is one however often it is held. */
    private static Resources withoutVolumes(Resources volumes) {
        return Resources.of(volumes.stream()
                .map(volume -> {
                    var disk = volume.kind().disk().flatMap(Disk::withoutVolume);
                    var bare = volume.kind().on(disk, false);
                    int count = bare.indivisible() && !volume.kind().shared() ? volume.count() : 1;
                    return new Resource(volume.name(), volume.value(), bare, count);
                })
                .toList());
    }

    private static Resources bare(Resource volume, Scalar amount) {
        var kind = volume.kind().on(volume.kind().disk().flatMap(Disk::withoutVolume), false);
        return Resources.NONE.with(Resource.of(volume.name(), amount, kind));
    }

    private static Resources resized(Resource volume, long thousandths) {
        return Resources.NONE.with(Resource.of(volume.name(), new Scalar(thousandths), volume.kind()));
    }

    private static long size(Resource volume) {
        return volume.value() instanceof Scalar scalar ? scalar.thousandths() : 0;
    }
}

package io.moorage.api;

import io.moorage.api.Value.Ranges;
import io.moorage.api.Value.Scalar;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Validation of user-supplied resources. Rules run in the same order as in Mesos, and the first violation is returned
 * as an error message. Validate external input before using it in arithmetic.
 */
@Experimental
public final class ResourceRules {
    /** The maximum number of name and kind combinations in a user-supplied bundle. */
    public static final int RESOURCES_MAX = 1_000;

    /** The maximum number of disjoint ranges in a user-supplied resource. */
    public static final int RANGES_MAX = 10_000;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.\\-/]+");

    private ResourceRules() {}

    /** Returns the first validation error, or empty if the resources are valid. */
    public static Optional<String> problem(Resources resources) {
        return problemOfShares(resources)
                .or(() -> resources.stream()
                        .filter(resource -> resource.name().equals(Resources.GPUS)
                                && resource.value() instanceof Scalar scalar
                                && scalar.thousandths() % 1000 != 0)
                        .findFirst()
                        .map(resource -> "Resource '%s' is invalid: gpus must be a whole number."
                                .formatted(shortened(resource.toString()))));
    }

    /** Like {@link #problem}, but allows fractions of GPUs, which Mesos does not. */
    public static Optional<String> problemOfShares(Resources resources) {
        if (resources.byName().size() + resources.special().size() > RESOURCES_MAX) {
            return Optional.of("A resource list can contain at most %d resources; got %d."
                    .formatted(
                            RESOURCES_MAX,
                            resources.byName().size() + resources.special().size()));
        }
        for (var resource : resources.stream().toList()) {
            var problem = problem(resource);
            if (problem.isPresent()) {
                return problem;
            }
        }
        return resources.special().isEmpty() ? Optional.empty() : doubledVolume(resources);
    }

    /** Returns the reason a task cannot use these otherwise valid resources, or empty if it can. */
    public static Optional<String> taskProblem(Resources resources) {
        for (var resource : resources.special()) {
            boolean mixed = resource.kind().revocable()
                    && resources.stream()
                            .anyMatch(other -> other.name().equals(resource.name())
                                    && !other.kind().revocable());
            if (mixed) {
                return Optional.of(
                        "Resource '%s' is requested as both revocable and non-revocable. Request only one kind."
                                .formatted(resource.name()));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> problem(Resource resource) {
        return value(resource)
                .or(() -> reservations(resource.kind().reservations()))
                .or(() -> disk(resource))
                .or(() -> sharing(resource))
                .map(problem -> "Resource '%s' is invalid: %s.".formatted(shortened(resource.toString()), problem));
    }

    private static Optional<String> value(Resource resource) {
        if (!Resources.BUILT_IN.contains(resource.name())
                && !NAME.matcher(resource.name()).matches()) {
            return Optional.of("its name must contain only letters, digits, '_', '.', '-' and '/'");
        }
        return switch (resource.value()) {
            case Scalar scalar ->
                scalar.units() > Scalar.UNITS_MAX
                        ? Optional.of("the amount exceeds %s".formatted(Scalar.UNITS_MAX))
                        : Optional.empty();
            case Ranges ranges ->
                ranges.ranges().size() > RANGES_MAX
                        ? Optional.of("it has %d ranges (limit %d)"
                                .formatted(ranges.ranges().size(), RANGES_MAX))
                        : Optional.empty();
            case Value.Items items -> Optional.empty();
            case Value.Text text -> Optional.of("it has a text value");
        };
    }

    private static Optional<String> reservations(List<Reservation> stack) {
        for (int i = 1; i < stack.size(); i++) {
            var role = stack.get(i).role();
            var above = stack.get(i - 1).role();
            if (stack.get(i).type() == Reservation.Type.STATIC) {
                return Optional.of("only its first reservation may be static");
            }
            if (role.equals(above) || !role.within(above)) {
                return Optional.of(
                        "its reservation for role '%s' does not refine the one for role '%s'; specify a descendant role"
                                .formatted(role.value(), above.value()));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> disk(Resource resource) {
        var kind = resource.kind();
        if (kind.disk().isEmpty()) {
            return Optional.empty();
        }
        var disk = kind.disk().get();
        if (!resource.name().equals(Resources.DISK) || !(resource.value() instanceof Scalar)) {
            return Optional.of("only a scalar 'disk' resource can have disk info");
        }
        if (disk.persistence().isEmpty()
                && disk.volume().isEmpty()
                && disk.source().isEmpty()) {
            return Optional.of("its disk info is empty; omit it");
        }
        if (disk.persistence().isPresent() != disk.volume().isPresent()) {
            return Optional.of("'volume' and 'persistence' must be set together");
        }
        return disk.persistence().flatMap(persistence -> persistence(kind, disk, persistence));
    }

    private static Optional<String> persistence(ResourceKind kind, Disk disk, Disk.Persistence persistence) {
        if (kind.reservations().isEmpty()) {
            return Optional.of("a persistent volume needs reserved disk");
        }
        if (kind.revocable()) {
            return Optional.of("a persistent volume cannot be on revocable disk");
        }
        var id = Ids.problem(persistence.id());
        if (!id.isEmpty()) {
            return Optional.of("its persistence id " + id);
        }
        if (disk.volume()
                .map(Disk.Volume::mode)
                .filter(Disk.Volume.Mode.RW::equals)
                .isEmpty()) {
            return Optional.of("a persistent volume must be writable; its mode must be RW");
        }
        return disk.volume().map(Disk.Volume::containerPath).flatMap(ResourceRules::containerPath);
    }

    private static Optional<String> containerPath(String path) {
        if (path.isBlank()) {
            return Optional.of("its volume has no container path");
        }
        return path.indexOf('\0') >= 0 || Arrays.asList(path.split("/", -1)).contains("..")
                ? Optional.of("its container path must not contain '..' or a NUL character")
                : Optional.empty();
    }

    private static Optional<String> sharing(Resource resource) {
        var kind = resource.kind();
        if (kind.shared() && !kind.persistent()) {
            return Optional.of("only a persistent volume can be shared");
        }
        if (kind.persistent() && !kind.shared() && resource.count() > 1) {
            return Optional.of("a volume that is not shared can be listed only once");
        }
        return kind.revocable()
                        && kind.reservations().stream()
                                .anyMatch(reservation -> reservation.type() == Reservation.Type.DYNAMIC)
                ? Optional.of("revocable resources cannot be reserved dynamically")
                : Optional.empty();
    }

    /** A persistence id names one volume of a role. */
    private static Optional<String> doubledVolume(Resources resources) {
        var seen = new HashSet<String>();
        return resources.special().stream()
                .map(ResourceRules::volumeName)
                .flatMap(Optional::stream)
                .filter(name -> !seen.add(name))
                .findFirst()
                .map("Two volumes have the same persistence id and role (%s). Use a new id."::formatted);
    }

    /** The persistence id and the role that owns it; empty if it is no persistent volume. */
    static Optional<String> volumeName(ResourceKind kind) {
        var owner = kind.reservation().map(Reservation::role).orElse(Role.DEFAULT);
        return kind.disk()
                .flatMap(Disk::persistence)
                .map(persistence -> "'%s' of '%s'".formatted(persistence.id(), owner.value()));
    }

    private static Optional<String> volumeName(Resource resource) {
        return volumeName(resource.kind());
    }

    private static String shortened(String text) {
        return text.length() <= 200 ? text : text.substring(0, 200) + "...";
    }
}

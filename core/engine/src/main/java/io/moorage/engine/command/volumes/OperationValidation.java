package io.moorage.engine.command.volumes;

import io.moorage.api.Devices;
import io.moorage.api.Disk;
import io.moorage.api.Disk.Source;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceOperation;
import io.moorage.api.ResourceOperation.Create;
import io.moorage.api.ResourceOperation.Destroy;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.ResourceRules;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import java.util.Optional;
import java.util.function.Predicate;

/** Whether a framework may apply an operation to what it was offered, in Mesos' order of rules; the first problem is the answer. */
public final class OperationValidation {
    private OperationValidation() {}

    /**
     * Why not; empty if it may.
     *
     * @param role that the offers are for
     * @param framework who asks
     * @param left of the offers
     * @param total of the agent, in which a volume's id is unique
     */
    public static Optional<String> problem(
            ResourceOperation operation, Role role, FrameworkInfo framework, Resources left, Resources total) {
        return operation
                .problem(left)
                .or(() -> Devices.declaredBy(framework) ? Optional.empty() : sharesReserved(operation))
                .or(() -> operation.problem(total))
                .or(() -> ofRole(operation, role))
                .or(() -> unserved(operation))
                .or(() -> unknown(operation, framework))
                .or(() -> tooMany(total.apply(operation).converted()));
    }

    /** As in Mesos: who makes a shared volume must be one who would be offered it. */
    private static Optional<String> unknown(ResourceOperation operation, FrameworkInfo framework) {
        return operation instanceof Create create
                ? first(
                        create.volumes(),
                        kind -> kind.shared()
                                && !framework.capabilities().contains(FrameworkCapability.SHARED_RESOURCES),
                        "Cannot create '%s': the volume is shared, but framework '" + framework.name()
                                + "' does not have the SHARED_RESOURCES capability.")
                : Optional.empty();
    }

    /** Why shared volumes cannot be wiped: tasks have them. */
    public static Optional<String> stillUsed(Destroy destroy, Resources used) {
        var held = used.shared();
        return first(
                destroy.volumes(),
                kind -> kind.shared()
                        && held.special().stream().anyMatch(one -> one.kind().equals(kind)),
                "Cannot destroy '%s': the volume is in use by tasks. Wait for them to finish.");
    }

    /** Why an operator may not apply it to what an agent has. */
    static Optional<String> operatorProblem(ResourceOperation operation, Resources total) {
        return operation
                .problem(total)
                .or(() -> sharesReserved(operation))
                .or(() -> unserved(operation))
                .or(() -> tooMany(total.apply(operation).converted()));
    }

    /** As in Mesos, only whole GPUs can be reserved. A plugin may reserve a share for an instance with volumes. */
    private static Optional<String> sharesReserved(ResourceOperation operation) {
        return operation instanceof Reserve reserve ? ResourceRules.problem(reserve.resources()) : Optional.empty();
    }

    private static Optional<String> ofRole(ResourceOperation operation, Role role) {
        return operation instanceof Reserve reserve
                ? first(
                        reserve.resources(),
                        kind -> !kind.reservation().map(Reservation::role).equals(Optional.of(role)),
                        "Cannot reserve '%s': the offer is for role '" + role.value()
                                + "', so the reservation must be for the same role.")
                : Optional.empty();
    }

    private static Optional<String> unserved(ResourceOperation operation) {
        return switch (operation) {
            case Reserve reserve -> Optional.empty();
            case Create create ->
                first(
                        create.volumes(),
                        kind -> !hasFiles(kind),
                        "Cannot create '%s': a BLOCK or RAW disk has no file system. Use a MOUNT or PATH disk, or the agent's root disk.");
            case ResourceOperation.Unreserve unreserve -> Optional.empty();
            case Destroy destroy -> Optional.empty();
            case ResourceOperation.Grow grow -> Optional.empty();
            case ResourceOperation.Shrink shrink -> Optional.empty();
        };
    }

    private static boolean hasFiles(ResourceKind kind) {
        return kind.disk()
                .flatMap(Disk::source)
                .map(source -> source.type() == Source.Type.PATH || source.type() == Source.Type.MOUNT)
                .orElse(true);
    }

    private static Optional<String> tooMany(Resources converted) {
        return converted.special().size() > ResourceRules.RESOURCES_MAX
                ? Optional.of("An agent can have at most %d reservations and volumes. Release some first."
                        .formatted(ResourceRules.RESOURCES_MAX))
                : Optional.empty();
    }

    private static Optional<String> first(Resources resources, Predicate<ResourceKind> wrong, String sentence) {
        return resources.stream()
                .filter(resource -> wrong.test(resource.kind()))
                .findFirst()
                .map(resource -> sentence.formatted(resource));
    }
}

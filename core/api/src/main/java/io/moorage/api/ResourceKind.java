package io.moorage.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The properties that distinguish resources with the same name. Amounts are added and subtracted only within a kind.
 * The ordering uses every component, so bundles with the same contents are equal.
 *
 * @param reservations the reservations from least to most refined; the last role is the owner. Empty if unreserved
 * @param disk the disk information, for {@code disk} resources only; empty for the disk of the work directory
 * @param shared whether several tasks may hold the resource at once; persistent volumes only
 * @param revocable whether the resource may be reclaimed at any time
 */
@Experimental
public record ResourceKind(List<Reservation> reservations, Optional<Disk> disk, boolean shared, boolean revocable)
        implements Comparable<ResourceKind> {
    public static final ResourceKind PLAIN = new ResourceKind(List.of(), Optional.empty(), false, false);

    /** The kind of the unreserved resources that may be taken back at any time. */
    public static final ResourceKind REVOCABLE = new ResourceKind(List.of(), Optional.empty(), false, true);

    public ResourceKind {
        reservations = List.copyOf(reservations);
    }

    public static ResourceKind reserved(Reservation... reservations) {
        return new ResourceKind(List.of(reservations), Optional.empty(), false, false);
    }

    public static ResourceKind of(Disk disk) {
        return new ResourceKind(List.of(), Optional.of(disk), false, false);
    }

    /** Returns the most refined reservation, which determines the owner. */
    public Optional<Reservation> reservation() {
        return reservations.isEmpty() ? Optional.empty() : Optional.of(reservations.get(reservations.size() - 1));
    }

    /** Returns whether this kind is unreserved, or reserved for the role or one of its ancestors. */
    public boolean allocatableTo(Role role) {
        return reservation().map(owner -> role.within(owner.role())).orElse(true);
    }

    /**
     * Returns whether this kind may be offered to a framework with the given capabilities. Revocable resources, shared
     * resources and refined reservations each require the matching capability.
     */
    public boolean knownTo(Set<FrameworkCapability> capabilities) {
        return (!revocable || capabilities.contains(FrameworkCapability.REVOCABLE_RESOURCES))
                && (!shared || capabilities.contains(FrameworkCapability.SHARED_RESOURCES))
                && (reservations.size() < 2 || capabilities.contains(FrameworkCapability.RESERVATION_REFINEMENT));
    }

    public boolean persistent() {
        return disk.flatMap(Disk::persistence).isPresent();
    }

    /** Returns whether this kind results from an operation: a dynamic reservation or a persistent volume. */
    public boolean converted() {
        return persistent()
                || reservations.stream().anyMatch(reservation -> reservation.type() == Reservation.Type.DYNAMIC);
    }

    /** What it was before any operation: no volume, and static reservations only. */
    ResourceKind configured() {
        return new ResourceKind(
                reservations.stream()
                        .filter(reservation -> reservation.type() == Reservation.Type.STATIC)
                        .toList(),
                disk.flatMap(Disk::withoutVolume),
                false,
                revocable);
    }

    /**
     * Returns whether this kind must be allocated whole, as volumes, mounts and block devices are. Equal indivisible
     * resources are counted instead of summed.
     */
    public boolean indivisible() {
        return disk.isPresent()
                && (persistent()
                        || disk.get()
                                .source()
                                .filter(source -> !source.divisible())
                                .isPresent());
    }

    /** Returns a copy with the given reservation added as the most refined. */
    public ResourceKind push(Reservation refined) {
        var stack = new ArrayList<>(reservations);
        stack.add(refined);
        return new ResourceKind(stack, disk, shared, revocable);
    }

    /**
     * Returns a copy without the most refined reservation.
     *
     * @throws IllegalArgumentException if this kind is unreserved
     */
    public ResourceKind pop() {
        if (reservations.isEmpty()) {
            throw new IllegalArgumentException("Cannot unreserve a resource that has no reservation.");
        }
        return new ResourceKind(reservations.subList(0, reservations.size() - 1), disk, shared, revocable);
    }

    /** Returns a copy with the given disk information and sharing. A kind without a volume must not be shared. */
    public ResourceKind on(Optional<Disk> other, boolean nowShared) {
        return new ResourceKind(reservations, other, nowShared, revocable);
    }

    @Override
    public int compareTo(ResourceKind other) {
        if (equals(other)) {
            return 0;
        }
        var mine = fields();
        var theirs = other.fields();
        for (int i = 0; i < Math.min(mine.size(), theirs.size()); i++) {
            int order = mine.get(i).compareTo(theirs.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(mine.size(), theirs.size());
    }

    /** All that it says, each list behind its length and each optional behind its presence, so that two kinds never read alike. */
    private List<String> fields() {
        var fields = new ArrayList<String>();
        fields.add(Integer.toString(reservations.size()));
        for (var reservation : reservations) {
            fields.add(reservation.type().name());
            fields.add(reservation.role().value());
            add(fields, reservation.principal());
            add(fields, reservation.labels());
        }
        fields.add(Boolean.toString(disk.isPresent()));
        disk.ifPresent(known -> {
            add(fields, known.persistence().map(Disk.Persistence::id));
            add(fields, known.persistence().flatMap(Disk.Persistence::principal));
            add(fields, known.volume().map(Disk.Volume::containerPath));
            add(fields, known.volume().map(volume -> volume.mode().name()));
            fields.add(Boolean.toString(known.source().isPresent()));
            known.source().ifPresent(source -> {
                fields.add(source.type().name());
                add(fields, source.root());
                add(fields, source.vendor());
                add(fields, source.id());
                add(fields, source.profile());
                add(fields, source.metadata());
            });
        });
        fields.add(Boolean.toString(shared));
        fields.add(Boolean.toString(revocable));
        return fields;
    }

    private static void add(List<String> fields, Optional<String> value) {
        fields.add(Boolean.toString(value.isPresent()));
        value.ifPresent(fields::add);
    }

    private static void add(List<String> fields, Map<String, String> labels) {
        fields.add(Integer.toString(labels.size()));
        labels.forEach((key, value) -> {
            fields.add(key);
            fields.add(value);
        });
    }

    /**
     * Returns the suffix printed after a resource name, such as {@code (web)} or {@code (reservations: [(STATIC,web),
     * (DYNAMIC,web/eu,ops)])[data:path]<SHARED>}.
     */
    @Override
    public String toString() {
        var text = new StringBuilder();
        if (reservations.size() == 1
                && reservations
                        .get(0)
                        .equals(Reservation.fixed(reservations.get(0).role()))) {
            text.append('(').append(reservations.get(0).role().value()).append(')');
        } else if (!reservations.isEmpty()) {
            text.append("(reservations: ").append(reservations).append(')');
        }
        disk.ifPresent(text::append);
        return text.append(revocable ? "{REV}" : "")
                .append(shared ? "<SHARED>" : "")
                .toString();
    }
}

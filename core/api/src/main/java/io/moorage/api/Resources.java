package io.moorage.api;

import io.moorage.api.Value.Ranges;
import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An immutable bundle of resources, such as those of an agent, offer or task. Empty values are dropped, so bundles with
 * the same contents are equal.
 *
 * <p><em>Plain</em> resources are unreserved, non-revocable and, for disk, on the agent's root disk. They are indexed
 * by name. Resources that are reserved, revocable, shared or on a separate disk are stored with their
 * {@link ResourceKind}. Lookups by name return only plain resources, which a task can request without specifying a
 * kind. {@link #flattened} and {@link #scalars} sum over all kinds.
 *
 * <p>A bundle does not record the role it is allocated to (Mesos' allocation info). Each offer has a single role
 * instead, so equality does not depend on the holder.
 *
 * @param byName the plain resources, sorted by name; {@code mem} and {@code disk} in MiB, {@code cpus} in cores,
 *     {@code ports} as ranges
 * @param special all other resources, sorted and merged; a name has the same value type in every kind
 */
@Stable
public record Resources(
        SortedMap<String, Value> byName, @Experimental List<Resource> special) {
    public static final String CPUS = "cpus";
    public static final String MEM = "mem";
    public static final String DISK = "disk";
    public static final String GPUS = "gpus";
    public static final String PORTS = "ports";

    /** The resources that every agent detects itself. Plugins define the others. */
    public static final Set<String> BUILT_IN = Set.of(CPUS, MEM, DISK, PORTS);

    public static final Resources NONE = new Resources(new TreeMap<>());

    public Resources {
        var given = SortedArrayMap.copyOf(byName);
        given.forEach(Resource::requireAmount);
        byName = given.without(ValueArithmetic::isEmpty);
        // Bundles that were stored before there were kinds have no such field, and a codec then gives null.
        if (special == null || special.isEmpty()) {
            special = List.of();
        } else {
            var kept = new TreeMap<>(byName);
            var others = new ArrayList<Resource>();
            for (var resource : special) {
                if (resource.kind().equals(ResourceKind.PLAIN)) {
                    put(kept, resource.name(), resource.value());
                } else {
                    others.add(resource);
                }
            }
            special = SpecialArithmetic.canonical(others);
            requireOneShape(kept, special);
            byName = SortedArrayMap.copyOf(kept);
        }
    }

    public Resources(SortedMap<String, Value> byName) {
        this(byName, List.of());
    }

    private SortedArrayMap<Value> amounts() {
        return SortedArrayMap.copyOf(byName);
    }

    private static void put(TreeMap<String, Value> kept, String name, Value value) {
        Resource.requireAmount(name, value);
        if (!ValueArithmetic.isEmpty(value)) {
            kept.merge(name, value, (a, b) -> ValueArithmetic.plus(name, a, b));
        }
    }

    private static void requireOneShape(Map<String, Value> plain, List<Resource> special) {
        var shapes = new TreeMap<>(plain);
        for (var resource : special) {
            var other = shapes.putIfAbsent(resource.name(), resource.value());
            if (other != null) {
                ValueArithmetic.requireSameShape(resource.name(), other, resource.value());
            }
        }
    }

    public static Resources of(Map<String, ? extends Value> byName) {
        return new Resources(new TreeMap<>(byName));
    }

    /** Returns plain resources with {@code cpus} in cores, and {@code memMib} and {@code diskMib} in MiB. */
    public static Resources of(double cpus, double memMib, double diskMib) {
        var amounts = new TreeMap<String, Value>();
        amounts.put(CPUS, Scalar.of(cpus));
        amounts.put(MEM, Scalar.of(memMib));
        amounts.put(DISK, Scalar.of(diskMib));
        return new Resources(amounts);
    }

    /** Returns the sum of the given resources, which may be of any kind. */
    @Experimental
    public static Resources of(Collection<Resource> resources) {
        return new Resources(new TreeMap<>(), List.copyOf(resources));
    }

    public Resources with(String name, Value value) {
        var changed = new TreeMap<>(byName);
        changed.put(name, value);
        return new Resources(changed, special);
    }

    /** Returns this bundle plus the given resource. */
    @Experimental
    public Resources with(Resource resource) {
        return plus(of(List.of(resource)));
    }

    public Resources plus(Resources other) {
        if (other.isEmpty()) {
            return this;
        }
        var sum = new TreeMap<>(byName);
        other.byName.forEach((name, value) -> sum.merge(name, value, (a, b) -> ValueArithmetic.plus(name, a, b)));
        return new Resources(sum, SpecialArithmetic.plus(special, other.special));
    }

    /** Returns the sum of the given bundles. */
    public static Resources sum(Collection<Resources> all) {
        var sum = new TreeMap<String, Value>();
        List<Resource> special = List.of();
        for (var one : all) {
            one.byName.forEach((name, value) -> sum.merge(name, value, (a, b) -> ValueArithmetic.plus(name, a, b)));
            special = SpecialArithmetic.plus(special, one.special);
        }
        return new Resources(sum, special);
    }

    /**
     * Returns this bundle minus {@code other}.
     *
     * @throws IllegalArgumentException if a scalar would become negative; check {@link #contains} first
     */
    public Resources minus(Resources other) {
        if (other.isEmpty()) {
            return this;
        }
        other.byName.forEach((name, value) -> {
            if (value instanceof Scalar && !byName.containsKey(name)) {
                throw new IllegalArgumentException(
                        "Resource '%s' must not be negative: cannot subtract %s from 0.".formatted(name, value));
            }
        });
        var rest = amounts().combine(other.amounts(), ValueArithmetic::minus);
        return new Resources(rest, SpecialArithmetic.minus(special, other.special));
    }

    /** Returns this bundle minus {@code other}, clamping each amount at zero. */
    @SuppressWarnings("ReferenceEquality") // an agent is often offered as the very bundle that is free of it
    public Resources minusUpTo(Resources other) {
        if (other == this) {
            return NONE;
        }
        if (other.isEmpty()) {
            return this;
        }
        var rest = amounts().combine(other.amounts(), ValueArithmetic::minusUpTo);
        return new Resources(rest, SpecialArithmetic.minusUpTo(special, other.special));
    }

    /** Returns the resources still available while {@code held} is in use. Shared resources remain available. */
    public Resources beside(Resources held) {
        return special.isEmpty() || shared().isEmpty()
                ? minusUpTo(held)
                : exclusive().minusUpTo(held).plus(shared());
    }

    /** Returns this bundle, or {@link #NONE} if it contains only shared resources, which are never offered alone. */
    public Resources offerable() {
        return special.isEmpty() || !exclusive().isEmpty() ? this : NONE;
    }

    /** Returns the resources that can be offered while {@code held} is in use. */
    public Resources offerableBeside(Resources held) {
        return beside(held).offerable();
    }

    /** Returns the resources contained in both bundles. */
    public Resources intersect(Resources other) {
        return minusUpTo(minusUpTo(other));
    }

    /**
     * Returns whether this bundle contains all of {@code other}, compared per kind. Values of different types never
     * match.
     */
    public boolean contains(Resources other) {
        var wanted = other.amounts();
        for (int i = 0; i < wanted.size(); i++) {
            var mine = byName.get(wanted.nameAt(i));
            if (mine == null || !ValueArithmetic.contains(mine, wanted.valueAt(i))) {
                return false;
            }
        }
        return SpecialArithmetic.contains(special, other.special);
    }

    /**
     * Returns the scalar amounts by name, summed over all kinds. Unlike ports and sets, scalars can be summed across
     * agents.
     */
    public Resources scalars() {
        if (!special.isEmpty()) {
            return flattened().scalars();
        }
        var kept = amounts().without(value -> !(value instanceof Scalar));
        return kept.size() == byName.size() ? this : new Resources(kept);
    }

    /** Returns all resources as plain resources, summed by name. Each shared resource counts once. */
    public Resources flattened() {
        return special.isEmpty() ? this : map(Resources::plain);
    }

    private static Resource plain(Resource resource) {
        long times = resource.kind().shared() ? 1 : resource.count();
        return resource.value() instanceof Scalar scalar
                ? Resource.of(
                        resource.name(),
                        new Scalar(Math.multiplyExact(scalar.thousandths(), times)),
                        ResourceKind.PLAIN)
                : resource.with(ResourceKind.PLAIN);
    }

    /** Returns all resources, plain ones first. */
    @Experimental
    public Stream<Resource> stream() {
        return Stream.concat(
                byName.entrySet().stream()
                        .map(entry -> Resource.of(entry.getKey(), entry.getValue(), ResourceKind.PLAIN)),
                special.stream());
    }

    private Resources map(UnaryOperator<Resource> change) {
        return of(stream().map(change).toList());
    }

    /** Returns the resources whose kind matches the predicate. */
    @Experimental
    public Resources filter(Predicate<ResourceKind> wanted) {
        boolean plain = byName.isEmpty() || wanted.test(ResourceKind.PLAIN);
        if (special.isEmpty()) {
            return plain ? this : NONE;
        }
        var kept = special.stream()
                .filter(resource -> wanted.test(resource.kind()))
                .toList();
        return plain && kept.size() == special.size() ? this : new Resources(plain ? byName : new TreeMap<>(), kept);
    }

    /** Returns the resources that are unreserved, or reserved for the role or one of its ancestors. */
    public Resources allocatableTo(Role role) {
        return special.isEmpty() ? this : filter(kind -> kind.allocatableTo(role));
    }

    /** Returns the resources that may be offered to a framework with the given capabilities. */
    public Resources knownTo(Set<FrameworkCapability> capabilities) {
        return special.isEmpty() ? this : filter(kind -> kind.knownTo(capabilities));
    }

    public Resources unreserved() {
        return filter(kind -> kind.reservations().isEmpty());
    }

    /** Returns the resources reserved for exactly the given role. */
    public Resources reserved(Role role) {
        return filter(kind ->
                kind.reservation().filter(owner -> owner.role().equals(role)).isPresent());
    }

    public Resources revocable() {
        return filter(ResourceKind::revocable);
    }

    public Resources nonRevocable() {
        return filter(kind -> !kind.revocable());
    }

    /** Returns the scalar amounts as unreserved, revocable resources. */
    public Resources asRevocable() {
        return scalars().map(resource -> resource.with(ResourceKind.REVOCABLE));
    }

    /** Returns whether any resource is revocable. A task with such a resource is revocable as a whole. */
    public boolean anyRevocable() {
        return !special.isEmpty()
                && special.stream().anyMatch(resource -> resource.kind().revocable());
    }

    public Resources persistentVolumes() {
        return filter(ResourceKind::persistent);
    }

    /** Returns the resources produced by operations: dynamic reservations and persistent volumes. */
    public Resources converted() {
        return special.isEmpty() ? NONE : filter(ResourceKind::converted);
    }

    /** Returns the same amounts with all dynamic reservations and persistent volumes removed. */
    public Resources configured() {
        return map(resource -> resource.with(resource.kind().configured()));
    }

    /**
     * Treats this bundle as an agent's configured resources and replaces the matching part with the given results of
     * operations. Never throws.
     */
    public Resources withConverted(Resources converted) {
        return converted.isEmpty() ? this : minusUpTo(converted.configured()).plus(converted);
    }

    public Resources shared() {
        return filter(ResourceKind::shared);
    }

    /** Returns the resources that are not shared. */
    public Resources exclusive() {
        return special.isEmpty() ? this : filter(kind -> !kind.shared());
    }

    /** Returns a copy with each shared volume counted once. Offers for the same agent repeat its shared volumes. */
    public Resources withSharedOnce() {
        return special.isEmpty()
                ? this
                : map(resource -> resource.kind().shared()
                        ? Resource.of(resource.name(), resource.value(), resource.kind())
                        : resource);
    }

    /** Returns a copy with the reservation added to every resource. Its role must be the current owner or a descendant. */
    @Experimental
    public Resources reserve(Reservation reservation) {
        return map(resource -> resource.with(resource.kind().push(reservation)));
    }

    /**
     * Returns a copy with the most refined reservation removed from every resource.
     *
     * @throws IllegalArgumentException if any resource is unreserved
     */
    public Resources unreserve() {
        return map(resource -> resource.with(resource.kind().pop()));
    }

    /**
     * Returns the result of applying the operation to this bundle.
     *
     * @throws IllegalArgumentException if the consumed resources are missing; check {@link #contains} first
     */
    @Experimental
    public Resources apply(ResourceOperation operation) {
        if (!contains(operation.consumed())) {
            throw new IllegalArgumentException(
                    "The operation requires %s, but only %s is available.".formatted(operation.consumed(), this));
        }
        return minus(operation.consumed()).plus(operation.converted());
    }

    /**
     * Selects the wanted amounts from this bundle, or returns empty if it has too little. The kinds in {@code wanted}
     * are ignored: the most refined reservations are used first and plain resources last. Revocable resources, shared
     * resources, volumes and separate disks are never selected.
     */
    public Optional<Resources> find(Resources wanted) {
        var asked = wanted.flattened();
        var missing = asked;
        var found = new ArrayList<Resource>();
        var candidates = stream()
                .filter(resource ->
                        !resource.kind().revocable() && resource.kind().disk().isEmpty())
                .filter(asked::hasShapeOf)
                .sorted(Comparator.comparingInt(
                        resource -> -resource.kind().reservations().size()))
                .toList();
        for (var candidate : candidates) {
            var part = missing.intersect(of(Map.of(candidate.name(), candidate.value())));
            part.stream().map(resource -> resource.with(candidate.kind())).forEach(found::add);
            missing = missing.minus(part);
        }
        return missing.isEmpty() ? Optional.of(of(found)) : Optional.empty();
    }

    private boolean hasShapeOf(Resource resource) {
        var mine = byName.get(resource.name());
        return mine != null && mine.getClass() == resource.value().getClass();
    }

    public boolean isEmpty() {
        return byName.isEmpty() && special.isEmpty();
    }

    /** Returns the named plain scalar in thousandths, or 0 if there is none. */
    public long thousandths(String name) {
        return byName.get(name) instanceof Scalar scalar ? scalar.thousandths() : 0;
    }

    /** Returns the named plain scalar in units, or 0 if there is none. */
    public double units(String name) {
        return thousandths(name) / 1000.0;
    }

    /** Returns the plain ports, which may be empty. */
    public Ranges ports() {
        return byName.get(PORTS) instanceof Ranges ranges ? ranges : new Ranges(List.of());
    }

    /**
     * Returns the Mesos text form that {@code --resources} accepts, such as
     * {@code cpus:2; mem:1024; ports:[31000-32000]; cpus(web):4}.
     */
    @Override
    public String toString() {
        var text = new StringBuilder();
        byName.forEach((name, value) ->
                text.append(text.isEmpty() ? "" : "; ").append(name).append(':').append(value));
        special.forEach(resource -> text.append(text.isEmpty() ? "" : "; ").append(resource));
        return text.toString();
    }
}

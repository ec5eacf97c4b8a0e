package io.moorage.api;

import io.moorage.api.Value.Scalar;
import io.moorage.api.Value.Text;
import java.util.Comparator;

/**
 * An amount of a named resource of a single {@link ResourceKind}.
 *
 * @param count the number of copies of an indivisible resource, such as 2 for a shared volume held by two tasks;
 *     otherwise 1
 */
@Experimental
public record Resource(String name, Value value, ResourceKind kind, int count) implements Comparable<Resource> {
    private static final Comparator<Resource> ORDER = Comparator.comparing(Resource::kind)
            .thenComparing(Resource::name)
            .thenComparing(resource -> resource.value() instanceof Scalar scalar ? scalar.thousandths() : 0L);

    public Resource {
        requireAmount(name, value);
        if (kind.indivisible() && !(value instanceof Scalar)) {
            throw new IllegalArgumentException(
                    "Resource '%s%s' cannot be divided, so it must be a scalar; got %s.".formatted(name, kind, value));
        }
        if (count < 1 || (count > 1 && !kind.indivisible())) {
            throw new IllegalArgumentException(
                    "Resource '%s%s' has an invalid count of %d; the count must be positive, and only volumes and whole disks can exceed 1."
                            .formatted(name, kind, count));
        }
    }

    static void requireAmount(String name, Value value) {
        if (value instanceof Text) {
            throw new IllegalArgumentException(
                    "Resource '%s' has a text value; only attributes can have text values.".formatted(name));
        }
        if (value instanceof Scalar scalar && scalar.thousandths() < 0) {
            throw new IllegalArgumentException(
                    "Resource '%s' must not be negative, but is %s.".formatted(name, scalar));
        }
    }

    public static Resource of(String name, Value value, ResourceKind kind) {
        return new Resource(name, value, kind, 1);
    }

    public Resource with(ResourceKind other) {
        return new Resource(name, value, other, other.indivisible() ? count : 1);
    }

    /** Orders resources by kind, then name, then scalar amount, which distinguishes indivisible resources. */
    @Override
    public int compareTo(Resource other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "%s%s:%s%s".formatted(name, kind, value, count == 1 ? "" : "*" + count);
    }
}

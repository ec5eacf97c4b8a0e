package io.moorage.workload.operator;

import io.moorage.api.Stable;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes a component of an {@link Operator}'s definition, for validation, {@code moor fields} and the JSON Schema.
 *
 * <p>A component can be a string, int, double, boolean, enum, {@link java.time.Duration}, JSON tree or record, or an optional, list or
 * string-keyed map of these. It is required unless it has a default, or is a boolean, optional, list or map.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
@Stable(since = "0.6")
public @interface FieldInfo {
    /** A sentence for the reference. */
    String value();

    /** The default as a user would write it, such as {@code 3}, {@code 5m} or, for a record, <code>{}</code>. */
    String byDefault() default "";

    /** The smallest number, size in MiB or duration in seconds. */
    double min() default 0;

    /** The largest number. */
    double max() default Integer.MAX_VALUE;

    /** Whether a string is a size with a unit, such as {@code 256MiB}. */
    boolean size() default false;
}

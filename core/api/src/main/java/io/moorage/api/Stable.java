package io.moorage.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type that plugin authors should build on. It keeps its meaning, and plugins that were compiled against it keep working in
 * the next release. The mark covers its members and nested types, except those that are {@link Experimental}.
 *
 * <p>A release may add methods with a default, record components, enum constants and subtypes of a sealed type. Give a switch a
 * {@code default}, and prefer accessors to record patterns.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Stable {
    /** The release in which the type became stable. Empty if it was stable in the previous release. */
    String since() default "";
}

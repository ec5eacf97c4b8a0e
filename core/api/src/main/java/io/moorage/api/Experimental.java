package io.moorage.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type or member whose design is not settled. Any release may change or remove it, so a plugin that uses it may
 * need changes and a new build.
 *
 * <p>On a type, the mark covers members and nested types. On a record component, it covers the accessor and the canonical
 * constructor.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD, ElementType.PARAMETER})
public @interface Experimental {
    /** The release that introduced the type. Empty if the previous release has it. */
    String since() default "";
}

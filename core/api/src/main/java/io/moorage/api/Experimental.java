package io.moorage.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type or member whose design is not settled. Any release may deprecate it in favor of a replacement. It is not removed,
 * and compiled plugins that use it keep working.
 *
 * <p>On a type, the mark covers members and nested types. On a record component, it covers the accessor and the canonical
 * constructor.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD, ElementType.PARAMETER})
public @interface Experimental {
    /** The release that introduced the type. Empty if the oldest release that plugins can target has it. */
    String since() default "";
}

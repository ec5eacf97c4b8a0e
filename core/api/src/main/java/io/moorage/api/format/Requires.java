package io.moorage.api.format;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record, record component or enum constant that may be sent only to peers with a capability. A component needs
 * the capability only when it is set, that is, not empty, zero or false.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Requires {
    /** The name of the capability. */
    String value();
}

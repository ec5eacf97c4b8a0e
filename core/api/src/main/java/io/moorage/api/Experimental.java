package io.moorage.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an SPI type that may be changed or removed in any minor version. The changelog lists such changes. The
 * annotation also applies to nested types.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Experimental {
    /** The Moorage version that introduced the type, such as {@code "0.1"}. */
    String since();
}

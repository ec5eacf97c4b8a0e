package io.moorage.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an SPI type that plugin authors can rely on. Within a major version, changes are additive and compiled code
 * keeps working. The annotation also applies to nested types.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Stable {
    /** The first Moorage version in which the type was stable, such as {@code "0.1"}. */
    String since();
}

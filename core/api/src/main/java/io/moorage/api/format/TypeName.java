package io.moorage.api.format;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The serialized name of a record that implements a sealed interface. The class may be renamed; this name may not. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface TypeName {
    /** The content of the field {@code @}; unique among the implementations of the interface. */
    String value();
}

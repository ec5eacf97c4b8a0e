package io.moorage.protocol.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Details of a record component's JSON form. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Field {
    /** The description in the OpenAPI document. */
    String value() default "";

    /** The JSON name, if it is not the component's. */
    String name() default "";

    /** The values of a string. It is no enum, so that a client accepts the values of later versions. */
    String[] oneOf() default {};

    /** The schema, from a YAML resource, of a {@code JsonNode} or of each one in a list. */
    String schema() default "";

    /** Completes "'NAME' must be ..." in the error for a wrong value, if the type alone does not explain it. */
    String expected() default "";

    /** Whether the fields of this nested record appear in the enclosing object. An empty {@code Optional} has none. */
    boolean inline() default false;

    /** Whether an empty {@code Optional} is written as null instead of being left out. */
    boolean nullable() default false;

    /** Whether a request may give null for an empty {@code Optional}. Otherwise a script's missing value is an error. */
    boolean acceptsNull() default false;
}

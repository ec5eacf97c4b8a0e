package io.moorage.testkit.cluster;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The settings of the factory in a {@link SchedulerTest}. On a test method, they replace those of the class. */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface WithSettings {
    /** The settings, each as {@code KEY=VALUE}. They are validated as in a master. */
    String[] value();
}

package io.moorage.testkit.cluster;

import io.moorage.api.Stable;
import io.moorage.api.scheduler.SchedulerFactory;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Adds the plugins that run an operator's children to the {@link SimulatedCluster} of a {@link SchedulerTest}. */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Stable(since = "0.6")
public @interface WithPlugins {
    /** Their factories, such as {@code io.moorage.service.ServiceSchedulerFactory}. */
    Class<? extends SchedulerFactory>[] value();
}

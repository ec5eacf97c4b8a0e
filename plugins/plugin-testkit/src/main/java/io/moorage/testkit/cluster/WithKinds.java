package io.moorage.testkit.cluster;

import io.moorage.api.Stable;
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
public @interface WithKinds {
    /** The children's kinds. Their plugins must be on the class path, such as the artifact {@code moorage-service} for {@code service}. */
    String[] value();
}

package io.moorage.testkit.cluster;

import io.moorage.api.Stable;
import io.moorage.api.scheduler.SchedulerFactory;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Injects a new {@link SimulatedCluster} hosting the given scheduler into each test that declares such a parameter. A
 * failing test reports its seed, the command to reproduce it and the cluster's last events.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ClusterExtension.class)
@Stable
public @interface SchedulerTest {
    /** The factory under test. As in a master, it is instantiated with its no-argument constructor. */
    Class<? extends SchedulerFactory> value();
}

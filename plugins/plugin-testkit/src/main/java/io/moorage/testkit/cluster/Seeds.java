package io.moorage.testkit.cluster;

import io.moorage.api.Stable;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test once for each seed from 1 to the given value, each time in a new cluster. Results are the same on every
 * machine. With {@code -Dmoorage.seed=N}, the test runs only with that seed.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(ClusterExtension.class)
@Stable
public @interface Seeds {
    int value();
}

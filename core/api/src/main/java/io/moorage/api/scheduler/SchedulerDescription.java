package io.moorage.api.scheduler;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkInfo;
import java.util.List;

/**
 * The framework description and HTTP routes of a scheduler.
 *
 * @param pathPrefixes the path prefixes that the scheduler serves, such as {@code /v2}, each with a leading slash and
 *     no trailing slash. A path matches if it equals the prefix or continues it with a slash. Two plugins must not
 *     claim the same prefix. Under {@code /moorage}, a plugin may claim only {@code /moorage/v1/ID} with its own ID,
 *     provided that the master does not use that path.
 * @since 0.1
 */
@Experimental(since = "0.1")
public record SchedulerDescription(FrameworkInfo framework, List<String> pathPrefixes) {
    public SchedulerDescription {
        pathPrefixes = List.copyOf(pathPrefixes);
    }
}

package io.moorage.api.scheduler;

import io.moorage.api.Stable;

/**
 * The ID of an HTTP request, unique within one run of a master.
 *
 * @since 0.1
 */
@Stable(since = "0.5")
public record RequestId(long number) {}

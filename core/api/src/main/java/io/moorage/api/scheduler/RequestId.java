package io.moorage.api.scheduler;

import io.moorage.api.Experimental;

/**
 * The ID of an HTTP request, unique within one run of a master.
 *
 * @since 0.1
 */
@Experimental(since = "0.1")
public record RequestId(long number) {}

package io.moorage.api.scheduler;

import io.moorage.api.Stable;

/** The ID of an HTTP request, unique within one run of a master. */
@Stable
public record RequestId(long number) {}

package io.moorage.api.scheduler;

import io.moorage.api.Epoch;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;

/**
 * The identity of one run of a scheduler. Batches from an earlier incarnation are dropped.
 *
 * @param startNumber the number of this start within the epoch, beginning at 1
 */
@Stable
public record Incarnation(@Experimental Epoch epoch, long startNumber) {}

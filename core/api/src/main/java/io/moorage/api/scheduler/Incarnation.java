package io.moorage.api.scheduler;

import io.moorage.api.Epoch;
import io.moorage.api.Experimental;

/**
 * The identity of one run of a scheduler. Batches from an earlier incarnation are dropped.
 *
 * @param startNumber the number of this start within the epoch, beginning at 1
 * @since 0.1
 */
@Experimental(since = "0.1")
public record Incarnation(Epoch epoch, long startNumber) {}

/** Basic building blocks for schedulers: per-event turns, deterministic randomness and a wake-up timer. */
@NullMarked
package io.moorage.workload;

import org.jspecify.annotations.NullMarked;

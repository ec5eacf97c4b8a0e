/** Durable scheduler state, written in batches and read back at startup. */
@NullMarked
package io.moorage.workload.state;

import org.jspecify.annotations.NullMarked;

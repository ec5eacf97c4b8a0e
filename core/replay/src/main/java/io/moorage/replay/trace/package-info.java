/** Readers of public workload traces. */
@NullMarked
package io.moorage.replay.trace;

import org.jspecify.annotations.NullMarked;

/** Corrects the stored times of a scheduler after a step of the clock. */
@NullMarked
package io.moorage.workload.clock;

import org.jspecify.annotations.NullMarked;

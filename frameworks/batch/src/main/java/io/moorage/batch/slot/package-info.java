/** The protocol between the scheduler and a slot, which is a task that runs many indexes of an array. */
@NullMarked
package io.moorage.batch.slot;

import org.jspecify.annotations.NullMarked;

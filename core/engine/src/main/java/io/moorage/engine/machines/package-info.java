/** Rented agents: their use, what keeps them, and their retirement. */
@NullMarked
package io.moorage.engine.machines;

import org.jspecify.annotations.NullMarked;

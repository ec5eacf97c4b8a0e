/** An allocator that fills agents in use before offering idle ones. */
@NullMarked
package io.moorage.binpacking;

import org.jspecify.annotations.NullMarked;

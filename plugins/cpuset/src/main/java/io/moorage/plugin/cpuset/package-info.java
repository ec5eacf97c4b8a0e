/** Exclusive CPU cores. */
@NullMarked
package io.moorage.plugin.cpuset;

import org.jspecify.annotations.NullMarked;

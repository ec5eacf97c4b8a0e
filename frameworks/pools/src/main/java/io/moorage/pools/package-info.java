/** The scheduler plugin for the workload kind {@code pool}. */
@NullMarked
package io.moorage.pools;

import org.jspecify.annotations.NullMarked;

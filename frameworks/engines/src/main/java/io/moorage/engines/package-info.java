/** The scheduler plugin for the workload kind {@code engine}. */
@NullMarked
package io.moorage.engines;

import org.jspecify.annotations.NullMarked;

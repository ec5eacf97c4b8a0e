/** The operator of the workload kind {@code postgres}. */
@NullMarked
package io.moorage.postgres;

import org.jspecify.annotations.NullMarked;

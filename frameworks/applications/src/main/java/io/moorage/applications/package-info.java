/** The operator of the workload kind {@code application}. */
@NullMarked
package io.moorage.applications;

import org.jspecify.annotations.NullMarked;

/** {@code moor bench savings}: the fewest machines on which a workload runs, with and without sharing. */
@NullMarked
package io.moorage.benchmarks.savings;

import org.jspecify.annotations.NullMarked;

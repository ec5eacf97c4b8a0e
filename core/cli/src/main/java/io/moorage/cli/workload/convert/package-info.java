/** Prints files and running workloads in the format {@code moorage: 1}. */
@NullMarked
package io.moorage.cli.workload.convert;

import org.jspecify.annotations.NullMarked;

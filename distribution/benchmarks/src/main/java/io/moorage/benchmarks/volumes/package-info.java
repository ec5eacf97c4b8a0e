/** The benchmark of named volumes. */
@NullMarked
package io.moorage.benchmarks.volumes;

import org.jspecify.annotations.NullMarked;

/** The clusters, agents and clients that benchmarks use. */
@NullMarked
package io.moorage.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;

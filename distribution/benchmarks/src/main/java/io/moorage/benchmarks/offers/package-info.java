/** Benchmarks of allocation and fair sharing. */
@NullMarked
package io.moorage.benchmarks.offers;

import org.jspecify.annotations.NullMarked;

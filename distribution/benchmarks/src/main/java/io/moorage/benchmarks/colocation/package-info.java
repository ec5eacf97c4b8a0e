/** The latency of a service beside revocable work. */
@NullMarked
package io.moorage.benchmarks.colocation;

import org.jspecify.annotations.NullMarked;

/** Measures how fast bytes move between a client and a task. */
@NullMarked
package io.moorage.benchmarks.transfer;

import org.jspecify.annotations.NullMarked;

/** Benchmarks of launching and running tasks. */
@NullMarked
package io.moorage.benchmarks.tasks;

import org.jspecify.annotations.NullMarked;

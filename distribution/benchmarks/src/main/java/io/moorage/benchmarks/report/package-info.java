/** Collects measurements and prints them. */
@NullMarked
package io.moorage.benchmarks.report;

import org.jspecify.annotations.NullMarked;

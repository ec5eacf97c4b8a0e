/** Benchmarks of starts, failovers and the master's APIs. */
@NullMarked
package io.moorage.benchmarks.servers;

import org.jspecify.annotations.NullMarked;

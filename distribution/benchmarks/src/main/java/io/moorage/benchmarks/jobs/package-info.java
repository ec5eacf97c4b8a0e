/** The replay of parallel jobs through the batch framework, beside a reference implementation of EASY backfill. */
@NullMarked
package io.moorage.benchmarks.jobs;

import org.jspecify.annotations.NullMarked;

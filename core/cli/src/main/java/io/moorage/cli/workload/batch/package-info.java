/** Batch jobs and workflows: their routes, formats and {@code moor batch}. */
@NullMarked
package io.moorage.cli.workload.batch;

import org.jspecify.annotations.NullMarked;

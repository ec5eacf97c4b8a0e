/** The client of the batch framework. */
@NullMarked
package io.moorage.cli.workload.batch;

import org.jspecify.annotations.NullMarked;

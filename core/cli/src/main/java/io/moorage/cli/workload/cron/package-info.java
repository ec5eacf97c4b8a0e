/** Cron jobs: their routes, formats and {@code moor jobs}. */
@NullMarked
package io.moorage.cli.workload.cron;

import org.jspecify.annotations.NullMarked;

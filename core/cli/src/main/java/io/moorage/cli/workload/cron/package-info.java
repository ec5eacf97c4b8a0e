/** The client of the cron framework. */
@NullMarked
package io.moorage.cli.workload.cron;

import org.jspecify.annotations.NullMarked;

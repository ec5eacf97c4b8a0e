/** The durable history of tasks and capacity, in SQLite on each master. */
@NullMarked
package io.moorage.master.taskhistory;

import org.jspecify.annotations.NullMarked;

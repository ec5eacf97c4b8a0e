/** What a Mesos master remembers of what was: tasks that are over, statuses, times and counters; and what it says of it while it happens. */
@NullMarked
package io.moorage.master.history;

import org.jspecify.annotations.NullMarked;

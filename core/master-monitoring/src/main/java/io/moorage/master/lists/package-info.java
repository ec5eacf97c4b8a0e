/** The paged lists and summaries behind the web UI. They are built on worker threads from immutable snapshots. */
@NullMarked
package io.moorage.master.lists;

import org.jspecify.annotations.NullMarked;

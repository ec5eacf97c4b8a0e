/** Readable descriptions of the changes to a cluster, and the log of recent ones. */
@NullMarked
package io.moorage.master.changes;

import org.jspecify.annotations.NullMarked;

/** The log of recent changes to a cluster. */
@NullMarked
package io.moorage.master.changes;

import org.jspecify.annotations.NullMarked;

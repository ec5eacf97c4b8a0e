/** Readable descriptions of the changes to a cluster, for the web UI and {@code moor events}. */
@NullMarked
package io.moorage.engine.notice;

import org.jspecify.annotations.NullMarked;

/** Serves the whole state of the cluster. */
@NullMarked
package io.moorage.master.state;

import org.jspecify.annotations.NullMarked;

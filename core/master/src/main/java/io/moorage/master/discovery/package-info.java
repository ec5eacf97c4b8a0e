/** Serves the tasks and addresses that DNS and the proxy read. */
@NullMarked
package io.moorage.master.discovery;

import org.jspecify.annotations.NullMarked;

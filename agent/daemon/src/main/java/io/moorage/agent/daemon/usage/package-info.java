/** Measures what tasks use, for the master. */
@NullMarked
package io.moorage.agent.daemon.usage;

import org.jspecify.annotations.NullMarked;

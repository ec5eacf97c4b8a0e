/** The limits, timers and queues of a running plugin. */
@NullMarked
package io.moorage.master.plugins.runtime;

import org.jspecify.annotations.NullMarked;

/** Freezes and kills tasks, also from small processes that outlive the agent. This package may use only the JDK. */
@NullMarked
package io.moorage.agent.daemon.volumes.guard;

import org.jspecify.annotations.NullMarked;

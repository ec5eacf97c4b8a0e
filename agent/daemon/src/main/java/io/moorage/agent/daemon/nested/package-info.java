/** The calls of the Mesos agent API for nested containers and attach sessions. */
@NullMarked
package io.moorage.agent.daemon.nested;

import org.jspecify.annotations.NullMarked;

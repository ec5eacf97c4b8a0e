/** Commands that run inside a task's container: {@code moor exec} sessions and nested containers. */
@NullMarked
package io.moorage.agent.daemon.session;

import org.jspecify.annotations.NullMarked;

/** Service names for tasks: their hosts files, and the table of the agent's forwarder. */
@NullMarked
package io.moorage.agent.runtime.names;

import org.jspecify.annotations.NullMarked;

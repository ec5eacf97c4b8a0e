/** The agent's copy of the services' addresses. */
@NullMarked
package io.moorage.agent.runtime.discovery;

import org.jspecify.annotations.NullMarked;

/** The runtimes that plugins add to an agent. */
@NullMarked
package io.moorage.agent.runtime.plugged;

import org.jspecify.annotations.NullMarked;

/** Runs the isolators and resource types of plugins for both runtimes, and protects the agent from their failures. */
@NullMarked
package io.moorage.agent.runtime.extension;

import org.jspecify.annotations.NullMarked;

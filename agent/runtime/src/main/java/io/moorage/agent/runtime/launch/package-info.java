/** The launch pipeline: the steps that precede and follow a container, and the runner that drives them. */
@NullMarked
package io.moorage.agent.runtime.launch;

import org.jspecify.annotations.NullMarked;

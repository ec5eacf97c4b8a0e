/** Runs the tasks that build images, with Buildah or Docker. */
@NullMarked
package io.moorage.agent.runtime.build;

import org.jspecify.annotations.NullMarked;

/** Downloads the models of tasks, keeps them, and mounts them read-only. */
@NullMarked
package io.moorage.agent.runtime.model;

import org.jspecify.annotations.NullMarked;

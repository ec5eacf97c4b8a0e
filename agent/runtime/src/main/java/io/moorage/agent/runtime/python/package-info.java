/** Installs the Python environments of process tasks with uv, and shares them between the tasks of a role. */
@NullMarked
package io.moorage.agent.runtime.python;

import org.jspecify.annotations.NullMarked;

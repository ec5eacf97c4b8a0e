/** Renders the configuration files of tasks, and keeps them up to date. */
@NullMarked
package io.moorage.agent.runtime.files;

import org.jspecify.annotations.NullMarked;

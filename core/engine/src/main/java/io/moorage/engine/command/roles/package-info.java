/** Handles quotas, weights and priorities. */
@NullMarked
package io.moorage.engine.command.roles;

import org.jspecify.annotations.NullMarked;

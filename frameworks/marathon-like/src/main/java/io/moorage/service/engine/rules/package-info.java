/** Checks on a submitted definition that stored definitions do not have to pass. */
@NullMarked
package io.moorage.service.engine.rules;

import org.jspecify.annotations.NullMarked;

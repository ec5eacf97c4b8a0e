/** A node provider that runs the operator's programs. */
@NullMarked
package io.moorage.plugin.command;

import org.jspecify.annotations.NullMarked;

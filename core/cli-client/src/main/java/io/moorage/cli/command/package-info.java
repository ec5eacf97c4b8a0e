/** Base classes, error output and option types that all commands share. */
@NullMarked
package io.moorage.cli.command;

import org.jspecify.annotations.NullMarked;

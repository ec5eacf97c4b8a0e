/** The command that prints the event stream of a master. */
@NullMarked
package io.moorage.cli.events;

import org.jspecify.annotations.NullMarked;

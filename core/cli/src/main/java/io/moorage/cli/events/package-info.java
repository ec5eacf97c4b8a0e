/** Turns the event stream of a master into readable lines. */
@NullMarked
package io.moorage.cli.events;

import org.jspecify.annotations.NullMarked;

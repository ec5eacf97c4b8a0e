/** Loads node providers, and performs the calls that plugins make to them. */
@NullMarked
package io.moorage.master.providers;

import org.jspecify.annotations.NullMarked;

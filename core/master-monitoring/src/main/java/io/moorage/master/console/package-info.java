/** Serves the files of the console. */
@NullMarked
package io.moorage.master.console;

import org.jspecify.annotations.NullMarked;

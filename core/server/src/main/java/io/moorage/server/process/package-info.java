/** The life cycle of a server process: starting it in the background, its log, signals and stopping. */
@NullMarked
package io.moorage.server.process;

import org.jspecify.annotations.NullMarked;

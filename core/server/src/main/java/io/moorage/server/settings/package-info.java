/** The command and the flags for the settings of a cluster. */
@NullMarked
package io.moorage.server.settings;

import org.jspecify.annotations.NullMarked;

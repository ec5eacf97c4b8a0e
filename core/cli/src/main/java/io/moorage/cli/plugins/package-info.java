/** The command for plugins. */
@NullMarked
package io.moorage.cli.plugins;

import org.jspecify.annotations.NullMarked;

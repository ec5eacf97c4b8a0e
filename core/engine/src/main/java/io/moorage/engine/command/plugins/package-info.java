/** Handles the installation and subscription of plugins. */
@NullMarked
package io.moorage.engine.command.plugins;

import org.jspecify.annotations.NullMarked;

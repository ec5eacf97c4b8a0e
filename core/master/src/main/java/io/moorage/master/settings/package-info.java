/** The settings that all masters share through the registry. */
@NullMarked
package io.moorage.master.settings;

import org.jspecify.annotations.NullMarked;

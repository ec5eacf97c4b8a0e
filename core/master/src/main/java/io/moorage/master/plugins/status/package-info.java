/** Describes a plugin's source and state. */
@NullMarked
package io.moorage.master.plugins.status;

import org.jspecify.annotations.NullMarked;

/** The resources that tasks really use, as their agents measure them. */
@NullMarked
package io.moorage.master.usage;

import org.jspecify.annotations.NullMarked;

/** The records of named volumes that masters and agents share. */
@NullMarked
package io.moorage.link.volume;

import org.jspecify.annotations.NullMarked;

/** Has a second host keep an encrypted copy of a store that is on a master's own disk, and reads such a copy. */
@NullMarked
package io.moorage.master.storecopy;

import org.jspecify.annotations.NullMarked;

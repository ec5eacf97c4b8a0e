/** Tests of what a master remembers. */
@NullMarked
package io.moorage.master.history;

import org.jspecify.annotations.NullMarked;

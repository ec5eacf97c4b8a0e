/** Joining, adding, removing and monitoring masters. */
@NullMarked
package io.moorage.master.membership;

import org.jspecify.annotations.NullMarked;

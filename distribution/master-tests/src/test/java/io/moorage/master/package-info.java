/** Tests of a master with all of its modules. */
@NullMarked
package io.moorage.master;

import org.jspecify.annotations.NullMarked;

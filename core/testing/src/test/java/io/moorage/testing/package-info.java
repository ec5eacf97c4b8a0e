/** Fixtures that the tests of all modules share. */
@NullMarked
package io.moorage.testing;

import org.jspecify.annotations.NullMarked;

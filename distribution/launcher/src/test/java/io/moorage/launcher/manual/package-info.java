/** Generates the reference pages of the manual from the code, and checks its length. */
@NullMarked
package io.moorage.launcher.manual;

import org.jspecify.annotations.NullMarked;

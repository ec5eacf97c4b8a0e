/** Test support for scheduler plugins. */
@NullMarked
package io.moorage.testkit;

import org.jspecify.annotations.NullMarked;

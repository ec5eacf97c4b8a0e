/** Runs a plugin against an exported history. */
@NullMarked
package io.moorage.testkit.rehearsal;

import org.jspecify.annotations.NullMarked;

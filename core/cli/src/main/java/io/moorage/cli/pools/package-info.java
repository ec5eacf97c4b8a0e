/** The command {@code moor pool}. */
@NullMarked
package io.moorage.cli.pools;

import org.jspecify.annotations.NullMarked;

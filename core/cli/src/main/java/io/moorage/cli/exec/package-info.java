/** The client of {@code moor exec}. */
@NullMarked
package io.moorage.cli.exec;

import org.jspecify.annotations.NullMarked;

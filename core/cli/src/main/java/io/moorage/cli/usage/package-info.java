/** The output of {@code moor top} and {@code moor usage}. */
@NullMarked
package io.moorage.cli.usage;

import org.jspecify.annotations.NullMarked;

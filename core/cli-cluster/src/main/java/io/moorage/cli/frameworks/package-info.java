/** The command that lists frameworks. */
@NullMarked
package io.moorage.cli.frameworks;

import org.jspecify.annotations.NullMarked;

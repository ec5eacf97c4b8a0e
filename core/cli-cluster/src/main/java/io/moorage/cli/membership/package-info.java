/** Commands for the masters of a cluster. */
@NullMarked
package io.moorage.cli.membership;

import org.jspecify.annotations.NullMarked;

/** The command for secrets. */
@NullMarked
package io.moorage.cli.secrets;

import org.jspecify.annotations.NullMarked;

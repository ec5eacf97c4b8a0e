/** The command for access tokens. */
@NullMarked
package io.moorage.cli.tokens;

import org.jspecify.annotations.NullMarked;

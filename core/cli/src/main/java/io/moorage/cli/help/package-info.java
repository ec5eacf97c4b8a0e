/** The command overview and shell completion. */
@NullMarked
package io.moorage.cli.help;

import org.jspecify.annotations.NullMarked;

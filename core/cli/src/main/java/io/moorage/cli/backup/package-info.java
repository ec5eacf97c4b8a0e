/** Commands for backups. */
@NullMarked
package io.moorage.cli.backup;

import org.jspecify.annotations.NullMarked;

/** The commands of named volumes, and what other commands print about them. */
@NullMarked
package io.moorage.cli.volumes.named;

import org.jspecify.annotations.NullMarked;

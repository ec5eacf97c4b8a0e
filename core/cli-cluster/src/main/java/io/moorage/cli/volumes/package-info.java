/** The command for persistent volumes. */
@NullMarked
package io.moorage.cli.volumes;

import org.jspecify.annotations.NullMarked;

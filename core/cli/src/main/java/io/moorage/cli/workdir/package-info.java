/** Sends local directories to the cluster as bundles, and brings outputs back. */
@NullMarked
package io.moorage.cli.workdir;

import org.jspecify.annotations.NullMarked;

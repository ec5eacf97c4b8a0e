/** Reads a directory of definitions. */
@NullMarked
package io.moorage.cli.workload.directory;

import org.jspecify.annotations.NullMarked;

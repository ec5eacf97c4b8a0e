/** The commands that use local files or a terminal, or that the manual documents for one bundled kind. */
@NullMarked
package io.moorage.cli.workload.local;

import org.jspecify.annotations.NullMarked;

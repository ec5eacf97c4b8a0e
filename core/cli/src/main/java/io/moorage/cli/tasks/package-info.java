/** Commands for running tasks: logs, exec and top. */
@NullMarked
package io.moorage.cli.tasks;

import org.jspecify.annotations.NullMarked;

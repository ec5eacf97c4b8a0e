/** Runs Compose files. {@code Project} translates one into definitions, and {@code ComposeRun} adds what needs a master. */
@NullMarked
package io.moorage.cli.workload.compose;

import org.jspecify.annotations.NullMarked;

/** Reads tasks and their sandbox files, and connects to their processes and ports. */
@NullMarked
package io.moorage.cli.tasks.client;

import org.jspecify.annotations.NullMarked;

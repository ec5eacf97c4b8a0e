/** Reads tasks and their sandbox files. */
@NullMarked
package io.moorage.cli.tasks.client;

import org.jspecify.annotations.NullMarked;

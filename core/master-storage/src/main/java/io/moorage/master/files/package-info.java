/** Serves the sandbox files of tasks. */
@NullMarked
package io.moorage.master.files;

import org.jspecify.annotations.NullMarked;

/** The archive of task logs and outputs in an object store. */
@NullMarked
package io.moorage.master.archive;

import org.jspecify.annotations.NullMarked;

/** The differences between two definitions of any kind, and their text. */
@NullMarked
package io.moorage.workload.diff;

import org.jspecify.annotations.NullMarked;

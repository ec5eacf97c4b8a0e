/** The field tables of the bundled kinds, which their frameworks and the clients share. */
@NullMarked
package io.moorage.workload.format.bundled;

import org.jspecify.annotations.NullMarked;

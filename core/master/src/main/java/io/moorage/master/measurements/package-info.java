/** The latest usage that agents have measured. */
@NullMarked
package io.moorage.master.measurements;

import org.jspecify.annotations.NullMarked;

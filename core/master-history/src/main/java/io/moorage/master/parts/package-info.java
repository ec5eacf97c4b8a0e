/** The parts of a workload that owns others, for the routes that filter by the parameter {@code owner}. */
@NullMarked
package io.moorage.master.parts;

import org.jspecify.annotations.NullMarked;

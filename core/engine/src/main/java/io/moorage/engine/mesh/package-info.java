/** Records the members of the mesh, and sends them to each other. */
@NullMarked
package io.moorage.engine.mesh;

import org.jspecify.annotations.NullMarked;

/** Cluster resources, which belong to no agent, and the names of all custom resources. */
@NullMarked
package io.moorage.engine.command.resources;

import org.jspecify.annotations.NullMarked;

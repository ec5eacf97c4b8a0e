/** A runtime that runs images with the podman command. Podman keeps the containers and their exit codes. */
@NullMarked
package io.moorage.plugin.podman;

import org.jspecify.annotations.NullMarked;

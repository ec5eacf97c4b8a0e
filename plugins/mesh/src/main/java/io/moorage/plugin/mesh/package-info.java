/** The agent plugin that connects hosts with WireGuard. */
@NullMarked
package io.moorage.plugin.mesh;

import org.jspecify.annotations.NullMarked;

/** The leader's decisions about named volumes: placement, snapshots, moves and recovery. */
@NullMarked
package io.moorage.engine.volumes;

import org.jspecify.annotations.NullMarked;

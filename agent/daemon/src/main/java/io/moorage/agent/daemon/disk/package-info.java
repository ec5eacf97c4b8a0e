/** Measures, reserves and frees disk space. */
@NullMarked
package io.moorage.agent.daemon.disk;

import org.jspecify.annotations.NullMarked;

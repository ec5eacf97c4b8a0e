/** Matches offers to an app or pod, and builds the tasks of its instances. */
@NullMarked
package io.moorage.service.engine.launch;

import org.jspecify.annotations.NullMarked;

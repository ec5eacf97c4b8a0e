/** The routes of named volumes, and what users see of their state. */
@NullMarked
package io.moorage.master.volumes.named;

import org.jspecify.annotations.NullMarked;

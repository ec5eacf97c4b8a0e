/** A node provider whose machines are agents on the master's host. */
@NullMarked
package io.moorage.plugin.local;

import org.jspecify.annotations.NullMarked;

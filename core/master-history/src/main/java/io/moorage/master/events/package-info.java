/** Keeps recent changes and streams them to clients, on the leader and on standbys. */
@NullMarked
package io.moorage.master.events;

import org.jspecify.annotations.NullMarked;

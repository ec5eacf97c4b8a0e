/** Streams of bytes through a master, with back pressure and fixed memory. They have connections and threads of their own. */
@NullMarked
package io.moorage.master.transfers;

import org.jspecify.annotations.NullMarked;

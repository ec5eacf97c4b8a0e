/**
 * Serves waiting work that ordinary offers do not: holds, backfill, hand-over and preemption. Start with {@link
 * io.moorage.engine.sharing.Sharing}.
 */
@NullMarked
package io.moorage.engine.sharing;

import org.jspecify.annotations.NullMarked;

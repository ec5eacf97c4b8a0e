/** What reclaim needs from the host: idle priority for revocable containers, and readings of usage. */
@NullMarked
package io.moorage.agent.runtime.reclaim;

import org.jspecify.annotations.NullMarked;

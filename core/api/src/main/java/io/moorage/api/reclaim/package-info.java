/** The agent extension points that decide what to reclaim from regular tasks and when to evict revocable ones. */
@NullMarked
package io.moorage.api.reclaim;

import org.jspecify.annotations.NullMarked;

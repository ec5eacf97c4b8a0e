/** How reports separate revocable work from the requests of regular tasks. */
@NullMarked
package io.moorage.master.reclaim;

import org.jspecify.annotations.NullMarked;

/** Fills a data directory from a backup, while no master runs. */
@NullMarked
package io.moorage.master.restore;

import org.jspecify.annotations.NullMarked;

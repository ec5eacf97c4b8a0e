/** Maintenance windows, and machines that are down. */
@NullMarked
package io.moorage.master.maintenance;

import org.jspecify.annotations.NullMarked;

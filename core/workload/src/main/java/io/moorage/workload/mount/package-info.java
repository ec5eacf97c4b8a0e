/** Named volumes as a scheduler sees them. The master owns them, and decides when they move. */
@NullMarked
package io.moorage.workload.mount;

import org.jspecify.annotations.NullMarked;

/** The allocator SPI, for plugins that compute offers from a snapshot of the cluster. */
@NullMarked
package io.moorage.api.allocation;

import org.jspecify.annotations.NullMarked;

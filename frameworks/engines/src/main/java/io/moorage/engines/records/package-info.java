/** The records that an engine's tasks keep in the registry, and the leases that fence their writers. */
@NullMarked
package io.moorage.engines.records;

import org.jspecify.annotations.NullMarked;

/** Marathon's event bus and the framework's metrics, both derived from the changes that the engine reports. */
@NullMarked
package io.moorage.service.events;

import org.jspecify.annotations.NullMarked;

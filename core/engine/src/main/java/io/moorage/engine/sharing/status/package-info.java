/** The immutable view of demand and remedies that the leader publishes for readers. */
@NullMarked
package io.moorage.engine.sharing.status;

import org.jspecify.annotations.NullMarked;

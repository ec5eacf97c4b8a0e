/** The immutable records that the service framework stores, with their keys and their codec. */
@NullMarked
package io.moorage.service.engine.stored;

import org.jspecify.annotations.NullMarked;

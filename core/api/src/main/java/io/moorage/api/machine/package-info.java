/** Rented machines: the extension point for providers, and what a plugin needs to decide when to rent and return them. */
@NullMarked
package io.moorage.api.machine;

import org.jspecify.annotations.NullMarked;

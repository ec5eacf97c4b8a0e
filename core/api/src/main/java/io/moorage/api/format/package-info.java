/** Annotations that keep stored and transmitted records compatible across releases. See {@code docs/operate/upgrades.md}. */
@NullMarked
package io.moorage.api.format;

import org.jspecify.annotations.NullMarked;

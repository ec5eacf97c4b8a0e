/** The extension point for external secret stores. */
@NullMarked
package io.moorage.api.secret;

import org.jspecify.annotations.NullMarked;

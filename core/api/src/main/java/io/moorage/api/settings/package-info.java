/** Settings that a plugin declares and an operator supplies, for every kind of extension. */
@NullMarked
package io.moorage.api.settings;

import org.jspecify.annotations.NullMarked;

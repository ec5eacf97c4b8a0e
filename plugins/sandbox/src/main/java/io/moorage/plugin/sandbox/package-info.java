/** Private namespaces, a read-only host and no capabilities. */
@NullMarked
package io.moorage.plugin.sandbox;

import org.jspecify.annotations.NullMarked;

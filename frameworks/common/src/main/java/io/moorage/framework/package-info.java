/** Code that the bundled frameworks share. It is not published API: each plugin zip contains its own copy. */
@NullMarked
package io.moorage.framework;

import org.jspecify.annotations.NullMarked;

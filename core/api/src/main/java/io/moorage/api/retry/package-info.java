/** The delays between attempts. */
@NullMarked
package io.moorage.api.retry;

import org.jspecify.annotations.NullMarked;

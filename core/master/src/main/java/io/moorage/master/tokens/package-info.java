/** Issues and revokes access tokens, and tells agents what a caller may do. */
@NullMarked
package io.moorage.master.tokens;

import org.jspecify.annotations.NullMarked;

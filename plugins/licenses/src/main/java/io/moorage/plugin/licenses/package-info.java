/** License seats listed in a file. */
@NullMarked
package io.moorage.plugin.licenses;

import org.jspecify.annotations.NullMarked;

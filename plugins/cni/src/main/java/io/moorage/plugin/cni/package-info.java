/** Named networks for process tasks. */
@NullMarked
package io.moorage.plugin.cni;

import org.jspecify.annotations.NullMarked;

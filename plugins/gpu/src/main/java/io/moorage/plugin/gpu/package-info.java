/** NVIDIA GPUs, each visible only to its task. */
@NullMarked
package io.moorage.plugin.gpu;

import org.jspecify.annotations.NullMarked;

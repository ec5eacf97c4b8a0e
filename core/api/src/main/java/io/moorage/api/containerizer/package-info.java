/** The containerizer SPI, for runtimes that launch, monitor and kill an agent's containers. */
@NullMarked
package io.moorage.api.containerizer;

import org.jspecify.annotations.NullMarked;

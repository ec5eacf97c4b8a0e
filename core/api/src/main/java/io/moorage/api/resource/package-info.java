/** The resource type SPI, for plugins that let an agent offer custom resources. */
@NullMarked
package io.moorage.api.resource;

import org.jspecify.annotations.NullMarked;

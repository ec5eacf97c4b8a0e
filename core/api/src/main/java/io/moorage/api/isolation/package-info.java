/** The isolator SPI, for plugins that restrict containers and report limit violations. */
@NullMarked
package io.moorage.api.isolation;

import org.jspecify.annotations.NullMarked;

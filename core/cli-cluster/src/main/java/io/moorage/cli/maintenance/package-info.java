/** The command for maintenance windows. */
@NullMarked
package io.moorage.cli.maintenance;

import org.jspecify.annotations.NullMarked;

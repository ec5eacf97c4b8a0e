/** The command {@code moor import}, which moves a Mesos site here. */
@NullMarked
package io.moorage.cli.migration;

import org.jspecify.annotations.NullMarked;

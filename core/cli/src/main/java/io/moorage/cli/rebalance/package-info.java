/** The command that moves service instances to better agents. */
@NullMarked
package io.moorage.cli.rebalance;

import org.jspecify.annotations.NullMarked;

/** Plans which instances a rebalancing moves, from the offers of a survey. */
@NullMarked
package io.moorage.service.engine.rebalance;

import org.jspecify.annotations.NullMarked;

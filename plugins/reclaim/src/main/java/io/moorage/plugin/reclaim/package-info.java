/** The default resource estimator and QoS controller. */
@NullMarked
package io.moorage.plugin.reclaim;

import org.jspecify.annotations.NullMarked;

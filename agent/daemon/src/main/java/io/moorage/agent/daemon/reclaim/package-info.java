/** Samples the agent for its resource estimator and QoS controller, and acts on their results. */
@NullMarked
package io.moorage.agent.daemon.reclaim;

import org.jspecify.annotations.NullMarked;

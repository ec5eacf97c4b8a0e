/** The agent's Prometheus metrics. */
@NullMarked
package io.moorage.agent.daemon.metrics;

import org.jspecify.annotations.NullMarked;

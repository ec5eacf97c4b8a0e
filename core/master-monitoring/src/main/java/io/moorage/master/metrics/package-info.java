/** The master's Prometheus metrics, which are read from the published state at each scrape. */
@NullMarked
package io.moorage.master.metrics;

import org.jspecify.annotations.NullMarked;

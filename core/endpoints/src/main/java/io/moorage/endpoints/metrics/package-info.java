/** Prometheus metrics that masters and agents share. The client library is loaded by the first scrape. */
@NullMarked
package io.moorage.endpoints.metrics;

import org.jspecify.annotations.NullMarked;

/** The requests, errors and latency that proxies report for each routed workload and release. */
@NullMarked
package io.moorage.service.traffic;

import org.jspecify.annotations.NullMarked;

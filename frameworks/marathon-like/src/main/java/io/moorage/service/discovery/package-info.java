/** The catalog of healthy instances that DNS servers, proxies and Prometheus poll. */
@NullMarked
package io.moorage.service.discovery;

import org.jspecify.annotations.NullMarked;

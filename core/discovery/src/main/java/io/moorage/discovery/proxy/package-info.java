/** The load balancer behind {@code moor proxy}. */
@NullMarked
package io.moorage.discovery.proxy;

import org.jspecify.annotations.NullMarked;

/** The proxy beside HAProxy. */
@NullMarked
package io.moorage.benchmarks.ingress;

import org.jspecify.annotations.NullMarked;

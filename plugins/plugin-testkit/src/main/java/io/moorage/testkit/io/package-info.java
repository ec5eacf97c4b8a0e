/** Simulated stream clients, HTTP servers and metrics for scheduler tests. */
@NullMarked
package io.moorage.testkit.io;

import org.jspecify.annotations.NullMarked;

/** Measures services that scale on requests, beside Ray Serve. */
@NullMarked
package io.moorage.benchmarks.serve;

import org.jspecify.annotations.NullMarked;

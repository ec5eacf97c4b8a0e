/** {@code moor bench million}: real masters with thousands of simulated agents. */
@NullMarked
package io.moorage.benchmarks.scale;

import org.jspecify.annotations.NullMarked;

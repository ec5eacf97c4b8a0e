/** The benchmark of image builds. */
@NullMarked
package io.moorage.benchmarks.images;

import org.jspecify.annotations.NullMarked;

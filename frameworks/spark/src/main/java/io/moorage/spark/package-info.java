/** A cluster manager for Spark 4 that runs each Spark executor as a task. */
@NullMarked
package io.moorage.spark;

import org.jspecify.annotations.NullMarked;

/** Flink's file system {@code moorage:}, which is an engine's directory in the cluster's store. */
@NullMarked
package io.moorage.flink.store;

import org.jspecify.annotations.NullMarked;

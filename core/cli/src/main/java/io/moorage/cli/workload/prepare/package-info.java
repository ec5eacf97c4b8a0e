/** Replaces the local inputs of a definition, such as directories, with references to the cluster's store. */
@NullMarked
package io.moorage.cli.workload.prepare;

import org.jspecify.annotations.NullMarked;

/** Compares what a new user waits for with Nomad, and the control plane with Kubernetes'. */
@NullMarked
package io.moorage.benchmarks.peer;

import org.jspecify.annotations.NullMarked;

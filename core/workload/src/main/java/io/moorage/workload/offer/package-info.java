/** Matching of workloads to offers, with explanations for rejected offers. */
@NullMarked
package io.moorage.workload.offer;

import org.jspecify.annotations.NullMarked;

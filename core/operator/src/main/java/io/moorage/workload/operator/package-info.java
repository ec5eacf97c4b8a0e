/** Operators: kinds of workloads that consist of other workloads. Start with {@link io.moorage.workload.operator.Operator}. */
@NullMarked
package io.moorage.workload.operator;

import org.jspecify.annotations.NullMarked;

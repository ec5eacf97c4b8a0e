/** The messages between an operator and the schedulers that run its children. */
@NullMarked
package io.moorage.workload.child;

import org.jspecify.annotations.NullMarked;

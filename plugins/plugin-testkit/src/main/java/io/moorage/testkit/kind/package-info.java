/** The contract tests of workload kinds. */
@NullMarked
package io.moorage.testkit.kind;

import org.jspecify.annotations.NullMarked;

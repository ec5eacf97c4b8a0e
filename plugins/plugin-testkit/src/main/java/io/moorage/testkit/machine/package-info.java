/** The contract tests for node providers. */
@NullMarked
package io.moorage.testkit.machine;

import org.jspecify.annotations.NullMarked;

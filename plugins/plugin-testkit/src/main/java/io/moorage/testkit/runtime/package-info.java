/** The contract test of task runtimes. */
@NullMarked
package io.moorage.testkit.runtime;

import org.jspecify.annotations.NullMarked;

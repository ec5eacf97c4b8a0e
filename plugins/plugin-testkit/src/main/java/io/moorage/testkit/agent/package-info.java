/** Contract tests for isolators and resource types. */
@NullMarked
package io.moorage.testkit.agent;

import org.jspecify.annotations.NullMarked;

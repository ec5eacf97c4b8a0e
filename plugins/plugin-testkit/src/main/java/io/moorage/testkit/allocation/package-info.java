/** Contract tests for allocator plugins. */
@NullMarked
package io.moorage.testkit.allocation;

import org.jspecify.annotations.NullMarked;

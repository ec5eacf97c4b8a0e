/** Loads and runs an allocator plugin. */
@NullMarked
package io.moorage.master.plugins.allocator;

import org.jspecify.annotations.NullMarked;

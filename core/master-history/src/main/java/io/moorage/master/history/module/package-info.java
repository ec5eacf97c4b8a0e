/** Creates this module and connects it to the kernel. */
@NullMarked
package io.moorage.master.history.module;

import org.jspecify.annotations.NullMarked;

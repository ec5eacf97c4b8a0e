/** Creates this module and connects it to the kernel. */
@NullMarked
package io.moorage.master.monitoring;

import org.jspecify.annotations.NullMarked;

/** Creates this module and connects it to the kernel. */
@NullMarked
package io.moorage.master.mesos.module;

import org.jspecify.annotations.NullMarked;

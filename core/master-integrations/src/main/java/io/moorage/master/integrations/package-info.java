/** Creates this module and connects it to the kernel. */
@NullMarked
package io.moorage.master.integrations;

import org.jspecify.annotations.NullMarked;

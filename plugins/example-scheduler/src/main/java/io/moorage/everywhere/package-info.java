/** An example scheduler that runs one task of each job on every agent. */
@NullMarked
package io.moorage.everywhere;

import org.jspecify.annotations.NullMarked;
